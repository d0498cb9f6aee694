package io.raftctl.cli.output;

import io.raftd.text.TerminalText;

import java.io.Writer;
import java.util.HexFormat;
import java.util.function.Consumer;

/**
 * Passes JSON on in pieces of limited size. It escapes the terminal control characters that JSON
 * would allow unescaped in a string.
 */
final class JsonSink extends Writer {
    private static final int PIECE_CHARS = 8 << 10;

    private final Consumer<String> to;
    private final StringBuilder piece = new StringBuilder();

    JsonSink(Consumer<String> to) {
        this.to = to;
    }

    @Override
    public void write(int c) {
        write(String.valueOf((char) c), 0, 1);
    }

    @Override
    public void write(char[] text, int from, int length) {
        write(new String(text, from, length), 0, length);
    }

    @Override
    public void write(String text, int from, int length) {
        int plain = from;
        for (int at = from; at < from + length; at++) {
            char c = text.charAt(at);
            if (c >= 0x7f && TerminalText.isControl(c)) {
                piece.append(text, plain, at).append(escaped(c));
                plain = at + 1;
            }
        }
        writePlain(text.substring(plain, from + length));
    }

    /** Writes text as it stands between the quotation marks of a string. */
    void writeEscaped(String text) {
        int plain = 0;
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c < ' ' || c == '"' || c == '\\' || c >= 0x7f && TerminalText.isControl(c)) {
                piece.append(text, plain, at).append(escaped(c));
                plain = at + 1;
            }
        }
        writePlain(text.substring(plain));
    }

    private static String escaped(char c) {
        return switch (c) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case '\b' -> "\\b";
            case '\f' -> "\\f";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\u" + HexFormat.of().toHexDigits(c);
        };
    }

    /** Writes text that needs no escapes. */
    void writePlain(String text) {
        piece.append(text);
        if (piece.length() >= PIECE_CHARS) {
            flush();
        }
    }

    @Override
    public void flush() {
        to.accept(piece.toString());
        piece.setLength(0);
    }

    @Override
    public void close() {
        flush();
    }
}
