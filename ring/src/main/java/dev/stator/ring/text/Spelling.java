package dev.stator.ring.text;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Compares misspelt words with the names that may be meant. Pure. */
public final class Spelling {
    private Spelling() {}

    /**
     * Returns the only name that begins with the word, else the one with the fewest typing errors. Empty where every
     * name differs too much.
     */
    public static Optional<String> nearest(String word, Collection<String> names) {
        List<String> longer = names.stream()
                .filter(name -> !word.isEmpty() && name.startsWith(word))
                .toList();
        if (longer.size() == 1) {
            return Optional.of(longer.get(0));
        }
        int fewest = (word.length() + 1) / 3 + 1;
        Optional<String> nearest = Optional.empty();
        for (String name : names) {
            int slips = slips(word, name);
            if (slips < fewest) {
                fewest = slips;
                nearest = Optional.of(name);
            }
        }
        return nearest;
    }

    /** Returns whether a word differs from a name by at most one typing error. */
    public static boolean isTypoOf(String word, String name) {
        return word.length() <= name.length() + 1 && slips(word, name) <= 1;
    }

    /** Counts the letters that are missing, added, wrong or swapped with their neighbour (optimal string alignment). */
    private static int slips(String from, String to) {
        int[][] slips = new int[from.length() + 1][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            for (int j = 0; j <= to.length(); j++) {
                if (i == 0 || j == 0) {
                    slips[i][j] = i + j;
                    continue;
                }
                boolean isSame = from.charAt(i - 1) == to.charAt(j - 1);
                int least = Math.min(slips[i - 1][j] + 1, slips[i][j - 1] + 1);
                least = Math.min(least, slips[i - 1][j - 1] + (isSame ? 0 : 1));
                boolean isSwapped = i > 1
                        && j > 1
                        && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1);
                slips[i][j] = isSwapped ? Math.min(least, slips[i - 2][j - 2] + 1) : least;
            }
        }
        return slips[from.length()][to.length()];
    }
}
