package io.raftctl.dashboard.popup;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A line of text in a popup.
 *
 * @param symbol the symbol before the text, or null for none
 */
record PopupLine(@Nullable Glyph symbol, String text, CellStyle style) {
    static final PopupLine BLANK = of("");

    static PopupLine of(String text) {
        return new PopupLine(null, text, CellStyle.PLAIN);
    }

    /** Returns an indented line that belongs to the line above it. */
    static PopupLine detail(String text) {
        return of("  " + text);
    }

    static PopupLine good(String text) {
        return new PopupLine(Glyph.UP, text, CellStyle.GOOD);
    }

    static PopupLine warning(String text) {
        return new PopupLine(Glyph.WARNING, text, CellStyle.WARNING);
    }

    static PopupLine bad(String text) {
        return new PopupLine(Glyph.DOWN, text, CellStyle.BAD);
    }

    /**
     * Wraps lines to the given width. Each continuation line is indented so that it aligns with the
     * text of the original line.
     */
    static List<PopupLine> wrap(Canvas canvas, List<PopupLine> lines, int columns) {
        List<PopupLine> wrapped = new ArrayList<>();
        for (PopupLine line : lines) {
            String words = line.text.stripLeading();
            String prefix = line.symbol == null
                    ? " ".repeat(line.text.length() - words.length())
                    : canvas.glyph(line.symbol) + " ";
            for (String part : canvas.wrap(words, columns - prefix.length())) {
                wrapped.add(new PopupLine(null, prefix + part, line.style));
                prefix = " ".repeat(prefix.length());
            }
        }
        return wrapped;
    }

    String shown(Canvas canvas) {
        return symbol == null ? text : canvas.glyph(symbol) + " " + text;
    }

    static void draw(Canvas canvas, List<PopupLine> lines) {
        for (int row = 0; row < lines.size(); row++) {
            canvas.put(0, row, lines.get(row).shown(canvas), lines.get(row).style);
        }
    }
}
