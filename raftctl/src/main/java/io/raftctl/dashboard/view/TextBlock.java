package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;

import java.util.ArrayList;
import java.util.List;

/** Lines of text under a heading, such as the "Problems" section of the dashboard's Overview. */
final class TextBlock {
    private static final int INDENT = 2;

    private record Line(String text, CellStyle style) {}

    private final List<Line> lines = new ArrayList<>();

    TextBlock(String heading) {
        lines.add(new Line(heading, CellStyle.STRONG));
    }

    /** Returns the text, truncated or padded with spaces to exactly the given width. */
    static String pad(Canvas canvas, String text, int width) {
        String cell = canvas.fit(text, width);
        return cell + " ".repeat(Math.max(0, width - canvas.width(cell)));
    }

    /** Adds one line, which is truncated if it is too long. */
    TextBlock add(String text, CellStyle style) {
        lines.add(new Line(" ".repeat(INDENT) + text, style));
        return this;
    }

    /**
     * Adds a prefix followed by wrapped text. Continuation lines are indented by the width of the
     * prefix. If the text needs wrapping and ends with a raftctl command, the command starts a new
     * line. The operator can then copy the command in one piece.
     */
    TextBlock wrap(Canvas canvas, String prefix, String text, CellStyle style) {
        int width = canvas.columns() - INDENT - canvas.width(prefix);
        String indent = " ".repeat(canvas.width(prefix));
        int command = text.lastIndexOf(": raftctl ");
        if (command >= 0 && canvas.width(text) > width) {
            return wrap(canvas, prefix, text.substring(0, command + 1), style)
                    .wrap(canvas, indent + "  ", text.substring(command + 2), style);
        }
        List<String> parts = canvas.wrap(text, width);
        for (int i = 0; i < parts.size(); i++) {
            add((i == 0 ? prefix : indent) + parts.get(i), style);
        }
        return this;
    }

    /** Returns the number of lines, including the heading. */
    int rows() {
        return lines.size();
    }

    /** Keeps only the first {@code rows} lines. */
    void truncate(int rows) {
        lines.subList(Math.min(rows, lines.size()), lines.size()).clear();
    }

    /** Removes the first {@code rows} lines after the heading. */
    void skip(int rows) {
        lines.subList(1, 1 + rows).clear();
    }

    /** Draws the lines that fit. Returns the remaining area, which starts after one blank line. */
    Canvas draw(Canvas canvas) {
        for (int row = 0; row < lines.size(); row++) {
            canvas.put(0, row, lines.get(row).text, lines.get(row).style);
        }
        return canvas.below(lines.size() + 1);
    }

    /** Like {@link #draw}, but draws nothing if the block is empty or does not fit as a whole. */
    Canvas drawIfFits(Canvas canvas) {
        return rows() > 1 && rows() <= canvas.rows() ? draw(canvas) : canvas;
    }
}
