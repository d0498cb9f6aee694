package io.raftd.text;

import java.nio.charset.StandardCharsets;

/** Escapes text from users, files and other nodes, so that it cannot control a terminal. */
public final class TerminalText {
    private static final int ZERO_WIDTH_NON_JOINER = 0x200c;
    private static final int ZERO_WIDTH_JOINER = 0x200d;

    private TerminalText() {}

    /**
     * Returns the text as one line. Each byte of a control character becomes {@code \xNN}. Escaping
     * the result a second time has no effect.
     */
    public static String escape(String text) {
        if (isPrintableAscii(text)) {
            return text;
        }
        StringBuilder line = new StringBuilder(text.length());
        int previous = ' ';
        for (int at = 0; at < text.length(); at += Character.charCount(previous)) {
            int c = text.codePointAt(at);
            // Emoji and Persian words need zero-width joiners. After an ASCII character, a joiner
            // is escaped, because it would make two different names look the same.
            boolean joins =
                    previous > 0x7f && (c == ZERO_WIDTH_JOINER || c == ZERO_WIDTH_NON_JOINER);
            if (isControl(c) && !joins) {
                for (byte b : Character.toString(c).getBytes(StandardCharsets.UTF_8)) {
                    line.append(escape(b));
                }
            } else {
                line.appendCodePoint(c);
            }
            previous = c;
        }
        return line.toString();
    }

    private static boolean isPrintableAscii(String text) {
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c < ' ' || c > '~') {
                return false;
            }
        }
        return true;
    }

    /** Returns a byte as {@code \xNN}. */
    public static String escape(byte b) {
        return "\\x" + Character.forDigit(b >> 4 & 0xf, 16) + Character.forDigit(b & 0xf, 16);
    }

    /** Returns whether a code point is invisible, or can move the cursor or reorder text. */
    public static boolean isControl(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }
}
