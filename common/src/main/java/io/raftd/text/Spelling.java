package io.raftd.text;

import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Suggests the intended word for a mistyped verb, option, setting or name. */
public final class Spelling {
    private static final int MIN_PREFIX = 3;

    private Spelling() {}

    /**
     * Returns the known word that is most similar to the typed word, or null if none is similar.
     * Letter case and punctuation are ignored. The first of several equally similar words wins.
     */
    public static @Nullable String closest(String typed, Collection<String> known) {
        String word = normalize(typed);
        int maxEdits = Math.min(2, word.length() / 3);
        String best = null;
        int bestEdits = maxEdits + 2;
        for (String candidate : known) {
            String other = normalize(candidate);
            int edits = edits(word, other);
            if (edits > maxEdits) {
                edits = extendsOther(word, other) ? maxEdits + 1 : Integer.MAX_VALUE;
            }
            if (edits < bestEdits) {
                best = candidate;
                bestEdits = edits;
            }
        }
        return best;
    }

    private static boolean extendsOther(String a, String b) {
        return Math.min(a.length(), b.length()) >= MIN_PREFIX
                && (a.startsWith(b) || b.startsWith(a));
    }

    private static String normalize(String word) {
        return word.toLowerCase(Locale.ROOT).replaceAll("[-_. ]", "");
    }

    /** Counts the insertions, deletions, replacements and swaps that turn one word into another. */
    private static int edits(String a, String b) {
        int[][] cost = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    cost[i][j] = i + j;
                    continue;
                }
                int replace = cost[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                cost[i][j] = Math.min(replace, Math.min(cost[i - 1][j], cost[i][j - 1]) + 1);
                if (i > 1
                        && j > 1
                        && a.charAt(i - 1) == b.charAt(j - 2)
                        && a.charAt(i - 2) == b.charAt(j - 1)) {
                    cost[i][j] = Math.min(cost[i][j], cost[i - 2][j - 2] + 1);
                }
            }
        }
        return cost[a.length()][b.length()];
    }
}
