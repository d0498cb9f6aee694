package io.raftctl.dashboard.canvas;

import com.googlecode.lanterna.TerminalTextUtils;
import io.raftctl.cli.output.Text;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import org.jline.utils.WCWidth;

/**
 * Measures, truncates and wraps text. Widths are in terminal columns. Pass text through
 * {@link #clean} before calling the other methods.
 */
final class TextWidth {
    private static final int FIRST_JOINING_JAMO = 0x1160;
    private static final int LAST_JOINING_JAMO = 0x11ff;
    private static final int FIRST_EMOJI = 0x1f300;
    private static final int LAST_EMOJI = 0x1faff;

    private TextWidth() {}

    /**
     * Makes text safe to draw on one line. Invisible characters (Unicode categories Control and
     * Format) are escaped as {@code \xNN}. Characters of unpredictable width become {@code ?}. If
     * {@code ascii} is set, all remaining non-ASCII characters become {@code ?}.
     */
    static String clean(String text, boolean ascii) {
        if (isPlain(text)) {
            return text;
        }
        StringBuilder line = new StringBuilder(text.length());
        Normalizer.normalize(text, Normalizer.Form.NFC).codePoints().forEach(c -> {
            if (isInvisible(c)) {
                line.append(Text.printable(Character.toString(c).getBytes(StandardCharsets.UTF_8)));
            } else if (c > 0x7f && (ascii || !isOfKnownWidth(c))) {
                line.append('?');
            } else {
                line.appendCodePoint(c);
            }
        });
        return line.toString();
    }

    /** Returns true if the text is all printable ASCII, which is the common case. */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) >= 0x7f) {
                return false;
            }
        }
        return true;
    }

    private static boolean isInvisible(int c) {
        return Character.isISOControl(c) || Character.getType(c) == Character.FORMAT;
    }

    private static boolean isOfKnownWidth(int c) {
        if (Character.isSupplementaryCodePoint(c)) {
            return Character.isIdeographic(c) || c >= FIRST_EMOJI && c <= LAST_EMOJI;
        }
        return switch (Character.getType(c)) {
            case Character.NON_SPACING_MARK,
                    Character.ENCLOSING_MARK,
                    Character.COMBINING_SPACING_MARK,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            // Lanterna's table lacks some characters that terminals draw wide, or not at all.
            default ->
                WCWidth.wcwidth(c) == width(c) && (c < FIRST_JOINING_JAMO || c > LAST_JOINING_JAMO);
        };
    }

    /** Returns the number of columns that the text occupies. */
    static int width(String text) {
        return isPlain(text)
                ? text.length()
                : text.codePoints().map(TextWidth::width).sum();
    }

    /** Returns the width of a code point, which is 1 or 2 columns. */
    static int width(int c) {
        return Character.isSupplementaryCodePoint(c)
                        || TerminalTextUtils.isCharDoubleWidth((char) c)
                ? 2
                : 1;
    }

    /** Truncates text to {@code columns}. If there is space, {@code dots} marks the cut. */
    static String fit(String text, int columns, String dots) {
        if (text.length() * 2 <= columns || width(text) <= columns) {
            return text;
        }
        String end = dots.length() < columns ? dots : "";
        return text.substring(0, end(text, 0, columns - end.length())) + end;
    }

    /**
     * Returns the end index of the longest substring that starts at {@code from} and fits in
     * {@code columns}.
     */
    private static int end(String text, int from, int columns) {
        int left = columns;
        int at = from;
        while (at < text.length()) {
            int c = text.codePointAt(at);
            left -= width(c);
            if (left < 0) {
                break;
            }
            at += Character.charCount(c);
        }
        return at;
    }

    /** Wraps text to the given width, breaking between words where possible. */
    static List<String> wrap(String text, int columns) {
        int width = Math.max(2, columns);
        List<String> lines = new ArrayList<>();
        int from = 0;
        while (from < text.length()) {
            int end = end(text, from, width);
            if (end < text.length()) {
                int space = from + text.substring(from, end + 1).lastIndexOf(' ');
                end = space > from ? space : end;
            }
            lines.add(text.substring(from, end));
            from = end < text.length() && text.charAt(end) == ' ' ? end + 1 : end;
        }
        return lines.isEmpty() ? List.of("") : lines;
    }
}
