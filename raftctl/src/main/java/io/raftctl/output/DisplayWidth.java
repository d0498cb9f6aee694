package io.raftctl.output;

import java.util.Arrays;

/**
 * Measures text in terminal columns. East Asian characters and emoji take two columns, and
 * combining marks take none.
 */
final class DisplayWidth {
    private static final int JOINER = 0x200d;

    /** The first and last code point of each range of wide characters, in ascending order. */
    private static final int[] WIDE = {
        0x1100, 0x115f, 0x231a, 0x231b, 0x2329, 0x232a, 0x23e9, 0x23ec, 0x23f0, 0x23f0, 0x23f3,
        0x23f3, 0x25fd, 0x25fe, 0x2614, 0x2615, 0x2648, 0x2653, 0x267f, 0x267f, 0x2693, 0x2693,
        0x26a1, 0x26a1, 0x26aa, 0x26ab, 0x26bd, 0x26be, 0x26c4, 0x26c5, 0x26ce, 0x26ce, 0x26d4,
        0x26d4, 0x26ea, 0x26ea, 0x26f2, 0x26f3, 0x26f5, 0x26f5, 0x26fa, 0x26fa, 0x26fd, 0x26fd,
        0x2705, 0x2705, 0x270a, 0x270b, 0x2728, 0x2728, 0x274c, 0x274c, 0x274e, 0x274e, 0x2753,
        0x2755, 0x2757, 0x2757, 0x2795, 0x2797, 0x27b0, 0x27b0, 0x27bf, 0x27bf, 0x2b1b, 0x2b1c,
        0x2b50, 0x2b50, 0x2b55, 0x2b55, 0x2e80, 0xa4cf, 0xa960, 0xa97f, 0xac00, 0xd7a3, 0xf900,
        0xfaff, 0xfe10, 0xfe6f, 0xff01, 0xff60, 0xffe0, 0xffe6, 0x16fe0, 0x1b2ff, 0x1f191, 0x1f19a,
        0x1f200, 0x1f64f, 0x1f680, 0x1f6ff, 0x1f7e0, 0x1f7f0, 0x1f90c, 0x1faff, 0x20000, 0x3fffd
    };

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
        if (c < 0x80) {
            return 1;
        }
        int type = Character.getType(c);
        boolean skinTone = c >= 0x1f3fb && c <= 0x1f3ff;
        boolean joinedEmoji =
                type == Character.OTHER_SYMBOL && at > 0 && text.charAt(at - 1) == JOINER;
        if (skinTone
                || joinedEmoji
                || type == Character.NON_SPACING_MARK
                || type == Character.ENCLOSING_MARK
                || type == Character.FORMAT) {
            return 0;
        }
        int found = Arrays.binarySearch(WIDE, c);
        return found >= 0 || (-found - 1) % 2 == 1 ? 2 : 1;
    }
}
