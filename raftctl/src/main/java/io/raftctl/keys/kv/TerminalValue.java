package io.raftctl.keys.kv;

import io.raftctl.cli.output.Text;
import io.raftd.text.TerminalText;

/**
 * Formats a stored value for display on a terminal. Line ends and tabs are kept, and all other
 * control characters are escaped.
 */
final class TerminalValue {
    private TerminalValue() {}

    static String of(byte[] value) {
        String utf8 = Text.utf8(value);
        String text = utf8 == null ? ascii(value) : utf8;
        StringBuilder shown = new StringBuilder();
        int start = 0;
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            // A carriage return without a newline would overwrite the line, so it is escaped.
            if (c == '\n' || c == '\t' || text.startsWith("\r\n", at)) {
                shown.append(TerminalText.escape(text.substring(start, at))).append(c);
                start = at + 1;
            }
        }
        return shown.append(TerminalText.escape(text.substring(start))).toString();
    }

    /** Escapes every byte that is not ASCII. */
    private static String ascii(byte[] value) {
        StringBuilder text = new StringBuilder();
        for (byte b : value) {
            text.append(b < 0 ? TerminalText.escape(b) : String.valueOf((char) b));
        }
        return text.toString();
    }
}
