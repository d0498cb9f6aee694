package io.raftd.text;

import java.util.ArrayList;
import java.util.List;

/** Handles the blanks and list separators in values that people type or paste. */
public final class TypedText {
    private TypedText() {}

    /** Returns whether a character is white space. No-break spaces count too. */
    public static boolean isBlank(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c);
    }

    /** Removes the blanks at both ends. */
    public static String strip(String text) {
        int start = skipBlanks(text, 0);
        int end = text.length();
        while (end > start && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    /** Returns the first position at or after {@code from} that does not hold a blank. */
    public static int skipBlanks(String text, int from) {
        int at = from;
        while (at < text.length() && isBlank(text.charAt(at))) {
            at++;
        }
        return at;
    }

    /**
     * Splits a list at commas, semicolons and blanks. A blank next to {@code :} or {@code =} does
     * not split. A separator at the end of the list is ignored. An empty item elsewhere in the list
     * often comes from an unset shell variable. Such an item stays in the result, so that the
     * caller can reject it. The result has at least one item.
     */
    public static List<String> items(String text) {
        List<String> items = new ArrayList<>();
        StringBuilder item = new StringBuilder();
        char previous = ',';
        for (int at = skipBlanks(text, 0); at < text.length(); at = skipBlanks(text, at + 1)) {
            char c = text.charAt(at);
            boolean separator = c == ',' || c == ';';
            if (separator || (isInWord(previous) && isInWord(c) && isBlank(text.charAt(at - 1)))) {
                items.add(item.toString());
                item.setLength(0);
            }
            if (!separator) {
                item.append(c);
            }
            previous = c;
        }
        if (!item.isEmpty() || items.isEmpty()) {
            items.add(item.toString());
        }
        return items;
    }

    /** Like {@link #items}, but a separator at the end yields an empty last item. */
    public static List<String> strictItems(String text) {
        return items(text + ",");
    }

    private static boolean isInWord(char c) {
        return ",;:=".indexOf(c) < 0;
    }
}
