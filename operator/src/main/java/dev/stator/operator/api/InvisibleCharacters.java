package dev.stator.operator.api;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the character that spoils a manifest copied from a web page or a chat: one that looks like a space, or like
 * nothing, and is a letter to YAML. Such a character is harmless in a comment or a string, so it counts as the cause
 * only if the manifest has other problems with it than without it. Pure.
 */
final class InvisibleCharacters {
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Zs}\\p{Cf}&&[^ ]]+");
    private static final int PLACES_MAX = 50;

    private InvisibleCharacters() {}

    /** @param problems reads a manifest */
    static Optional<String> cause(String yaml, Function<String, List<String>> problems) {
        return INVISIBLE
                .matcher(yaml)
                .results()
                .limit(PLACES_MAX)
                .filter(place -> !problems.apply(cleanedBut(place, yaml)).equals(problems.apply(cleaned(yaml))))
                .findFirst()
                .map(place -> described(place, yaml));
    }

    private static String cleanedBut(MatchResult place, String yaml) {
        return cleaned(yaml.substring(0, place.start())) + place.group() + cleaned(yaml.substring(place.end()));
    }

    private static String cleaned(String text) {
        return text.replaceAll("\\p{Zs}", " ").replaceAll("\\p{Cf}", "");
    }

    private static String described(MatchResult place, String yaml) {
        int c = yaml.codePointAt(place.start());
        return String.format(
                Locale.ROOT,
                "line %d has the character U+%04X (%s), which YAML takes for a letter; %s",
                yaml.substring(0, place.end()).lines().count(),
                c,
                Character.getName(c).toLowerCase(Locale.ROOT),
                Character.isSpaceChar(c) ? "replace each by a space" : "delete each");
    }
}
