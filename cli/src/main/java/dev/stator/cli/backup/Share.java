package dev.stator.cli.backup;

import dev.stator.cli.text.PrintableText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The part of a backup or restore that one of several processes does.
 *
 * @param index counted from 0
 */
public record Share(int index, int count) {
    public static final Share ALL = new Share(0, 1);

    /** @throws IllegalArgumentException if the text is not like {@code 0/4} */
    public static Share parse(String text) {
        Matcher numbers = Pattern.compile("([0-9]{1,6})/([0-9]{1,6})").matcher(text.strip());
        if (!numbers.matches() || Integer.parseInt(numbers.group(1)) >= Integer.parseInt(numbers.group(2))) {
            throw new IllegalArgumentException(
                    "--share must be an index from 0 and a count, as 0/4 to 3/4, not " + PrintableText.quoted(text));
        }
        return new Share(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)));
    }

    public <T> List<T> of(List<T> all) {
        return IntStream.range(0, all.size())
                .filter(i -> i % count == index)
                .mapToObj(all::get)
                .toList();
    }

    public boolean isLast() {
        return index == count - 1;
    }

    @Override
    public String toString() {
        return index + "/" + count;
    }
}
