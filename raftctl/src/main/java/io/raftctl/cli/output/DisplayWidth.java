package io.raftctl.cli.output;

import org.jline.utils.WCWidth;

/**
 * Measures text in terminal columns. East Asian characters and emoji take two columns, and
 * combining marks take none.
 */
final class DisplayWidth {
    private static final int JOINER = 0x200d;

    private DisplayWidth() {}

    static int of(String text) {
        int columns = 0;
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            columns += widthAt(text, at);
        }
        return columns;
    }

    /** Returns the longest prefix of the text that fits into {@code columns}. */
    static String prefix(String text, int columns) {
        int used = 0;
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            used += widthAt(text, at);
            if (used > columns) {
                return text.substring(0, at);
            }
        }
        return text;
    }

    private static int widthAt(String text, int at) {
        int c = text.codePointAt(at);
        boolean halfOfFlag = c >= 0x1f1e6 && c <= 0x1f1ff;
        // Plain text must not load JLine.
        if (c < 0xa0 || halfOfFlag) {
            return 1;
        }
        boolean joinedEmoji = Character.getType(c) == Character.OTHER_SYMBOL
                && at > 0
                && text.charAt(at - 1) == JOINER;
        return joinedEmoji ? 0 : WCWidth.wcwidth(c);
    }
}
