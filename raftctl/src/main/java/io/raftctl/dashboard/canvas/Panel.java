package io.raftctl.dashboard.canvas;

import java.util.function.Consumer;

/**
 * A titled part of a view. A {@link Layout} decides whether it is shown, and how large.
 *
 * @param note secondary text at the right end of the title's line
 * @param body draws the content on the area inside the border
 */
public record Panel(Spans title, Spans note, Consumer<Canvas> body) {
    /** The columns that a border and its padding take. */
    static final int BORDER_COLUMNS = 4;

    private static final int MIN_NOTE_WIDTH = 12;

    public static Panel of(String title, Consumer<Canvas> body) {
        return new Panel(Spans.of(title, CellStyle.STRONG), Spans.EMPTY, body);
    }

    public Panel noted(Spans text) {
        return new Panel(title, text, body);
    }

    public Panel noted(String text) {
        return noted(Spans.faint(text));
    }

    /** Returns a copy whose title has the style of a state, such as a warning. */
    public Panel titled(CellStyle style) {
        return new Panel(Spans.of(title.text(), style), note, body);
    }

    /** Draws the panel with a border, or else with only a rule above it. */
    void draw(Canvas canvas, boolean bordered) {
        Canvas inside = canvas.below(1);
        if (bordered) {
            inside = canvas.border(CellStyle.FAINT);
        } else {
            canvas.put(
                    0, 0, canvas.glyph(Glyph.HORIZONTAL).repeat(canvas.columns()), CellStyle.FAINT);
        }
        int margin = bordered ? 2 : 1;
        Canvas top = canvas.part(margin, 0, canvas.columns() - 2 * margin, 1);
        int space = top.columns() - top.width(title) - 5;
        int noteWidth = top.width(note);
        // A value is worth more than the end of a long title. A long note gives way to the title.
        int shown = noteWidth < MIN_NOTE_WIDTH || space >= MIN_NOTE_WIDTH
                ? Math.min(noteWidth, Math.max(space, MIN_NOTE_WIDTH))
                : 0;
        int left = top.columns() - (shown == 0 ? 0 : shown + 2);
        label(top, 0, Math.min(top.width(title), left - 2), title);
        label(top, top.columns() - shown - 2, shown, note);
        body.accept(inside);
    }

    private static void label(Canvas line, int column, int width, Spans text) {
        if (width > 0) {
            line.put(column, 0, " ".repeat(width + 2), CellStyle.PLAIN);
            line.part(column + 1, 0, width, 1).put(0, 0, text);
        }
    }
}
