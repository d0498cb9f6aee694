package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Spans;

import java.util.ArrayList;
import java.util.List;

/** Lines of wrapped text, such as the content of the panel "Problems". */
final class TextBlock {
    private final List<Spans> lines = new ArrayList<>();

    /** Returns the text, truncated or padded with spaces to exactly the given width. */
    static String pad(Canvas canvas, String text, int width) {
        String cell = canvas.fit(text, width);
        return cell + " ".repeat(Math.max(0, width - canvas.width(cell)));
    }

    /** Adds one line, which is truncated if it is too long. */
    TextBlock add(Spans line) {
        lines.add(line);
        return this;
    }

    TextBlock wrap(Canvas canvas, String prefix, String text, CellStyle style) {
        return wrap(canvas, Spans.of(prefix, style), text, style);
    }

    /**
     * Adds a prefix followed by wrapped text. Continuation lines are indented by the width of the
     * prefix. If the text needs wrapping and ends with a raftctl command, the command starts a new
     * line. The operator can then copy the command in one piece.
     */
    TextBlock wrap(Canvas canvas, Spans prefix, String text, CellStyle style) {
        int width = canvas.columns() - canvas.width(prefix);
        String indent = " ".repeat(canvas.width(prefix));
        int command = text.lastIndexOf(": raftctl ");
        if (command >= 0 && canvas.width(text) > width) {
            return wrap(canvas, prefix, text.substring(0, command + 1), style)
                    .wrap(canvas, indent + "  ", text.substring(command + 2), style);
        }
        List<String> parts = canvas.wrap(text, width);
        for (int i = 0; i < parts.size(); i++) {
            add((i == 0 ? prefix : Spans.plain(indent)).add(parts.get(i), style));
        }
        return this;
    }

    int rows() {
        return lines.size();
    }

    /** Keeps only the first {@code rows} lines. */
    void truncate(int rows) {
        lines.subList(Math.min(rows, lines.size()), lines.size()).clear();
    }

    void draw(Canvas canvas) {
        drawFrom(canvas, 0);
    }

    /** Draws the lines that fit, starting with line {@code first}. */
    void drawFrom(Canvas canvas, int first) {
        for (int i = first; i < lines.size(); i++) {
            canvas.put(0, i - first, lines.get(i));
        }
    }
}
