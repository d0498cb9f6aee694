package io.raftctl.dashboard.view;

import com.google.protobuf.ByteString;
import io.raftctl.cli.output.Text;
import io.raftd.text.Phrases;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The beginning of a value as lines: indented JSON, text, or else hexadecimal. */
final class ValueLines {
    private static final int MAX_LINES = 1000;
    private static final int MAX_LINE_LENGTH = 2000;
    private static final int MAX_DEPTH = 20;
    private static final int HEX_BYTES = 8;

    private ValueLines() {}

    static List<String> of(ByteString value) {
        return of(value, value.size());
    }

    /** Returns the lines of a value of {@code bytes} bytes, of which only the start is known. */
    static List<String> of(ByteString start, int bytes) {
        String text = Text.utf8(start.toByteArray());
        boolean binary = text == null || text.indexOf('\0') >= 0;
        int shown = binary ? Math.min(start.size(), MAX_LINES * HEX_BYTES) : start.size();
        List<String> lines =
                new ArrayList<>(text == null || binary ? hex(start, shown) : text(text));
        if (shown < bytes) {
            lines.add("and " + Phrases.size(bytes - shown) + " more");
        }
        return lines;
    }

    private static List<String> text(String text) {
        String json = text.startsWith("{") || text.startsWith("[") ? indented(text.strip()) : null;
        List<String> lines = (json == null ? text : json)
                .lines()
                .limit(MAX_LINES + 1)
                .map(line -> line.length() > MAX_LINE_LENGTH
                        ? line.substring(0, MAX_LINE_LENGTH) + "..."
                        : line)
                .toList();
        return lines.size() > MAX_LINES
                ? Stream.concat(lines.stream().limit(MAX_LINES), Stream.of("..."))
                        .toList()
                : lines;
    }

    private static List<String> hex(ByteString value, int shown) {
        List<String> lines = new ArrayList<>();
        for (int at = 0; at < shown; at += HEX_BYTES) {
            byte[] bytes = value.substring(at, Math.min(shown, at + HEX_BYTES)).toByteArray();
            StringBuilder letters = new StringBuilder();
            for (byte b : bytes) {
                letters.append(b >= ' ' && b <= '~' ? (char) b : '.');
            }
            lines.add("%04x %-23s %s"
                    .formatted(at, HexFormat.ofDelimiter(" ").formatHex(bytes), letters));
        }
        return lines;
    }

    /**
     * Changes only the white space between tokens. Returns null unless the text is one balanced
     * bracket.
     */
    private static @Nullable String indented(String text) {
        StringBuilder out = new StringBuilder();
        int depth = 0;
        boolean quoted = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (i > 0 && depth == 0 || depth > MAX_DEPTH) {
                return null;
            }
            if (quoted || c == '"') {
                out.append(c);
                if (c == '\\' && i + 1 < text.length()) {
                    out.append(text.charAt(++i));
                }
                quoted ^= c == '"';
            } else if (text.startsWith("{}", i) || text.startsWith("[]", i)) {
                out.append(c).append(text.charAt(++i));
            } else if (c == '{' || c == '[' || c == ',') {
                depth += c == ',' ? 0 : 1;
                out.append(c).append('\n').append("  ".repeat(depth));
            } else if (c == '}' || c == ']') {
                out.append('\n').append("  ".repeat(--depth)).append(c);
            } else if (!Character.isWhitespace(c)) {
                if (Character.isLetter(c) && "truefalsnE".indexOf(c) < 0) {
                    return null;
                }
                out.append(c == ':' ? ": " : String.valueOf(c));
            }
        }
        return depth == 0 && !quoted ? out.toString() : null;
    }
}
