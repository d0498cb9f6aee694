package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;

import java.util.List;
import java.util.stream.Stream;

/**
 * The window of a dashboard popup. This class draws the border and keeps track of the scroll
 * position. The window sits at the bottom of the canvas.
 */
final class PopupWindow {
    private static final int PAGE = 8;
    private static final int MARGIN = 4;

    private final int maxWidth;
    private int top;

    /** The largest valid scroll position, as computed when the popup was last drawn. */
    private int maxTop = Integer.MAX_VALUE;

    PopupWindow(int maxWidth) {
        this.maxWidth = maxWidth;
    }

    /** Returns the number of columns inside the border. */
    int columns(Canvas canvas) {
        return Math.max(0, Math.min(maxWidth, canvas.columns()) - 4);
    }

    /**
     * Returns the lines that are visible at the current scroll position. At most {@code rows} lines
     * are returned.
     */
    <T> List<T> visible(List<T> lines, int rows) {
        maxTop = Math.max(0, lines.size() - Math.max(0, rows));
        top = Math.min(top, maxTop);
        return lines.subList(top, top + lines.size() - maxTop);
    }

    boolean scrolls() {
        return maxTop > 0;
    }

    boolean isAtEnd() {
        return top >= maxTop;
    }

    /** Scrolls to the last of the lines that will be drawn next. */
    void toEnd() {
        top = Integer.MAX_VALUE;
    }

    void rewind() {
        top = 0;
    }

    /**
     * Draws a border that encloses {@code rows} lines of content, and returns the area inside the
     * border.
     */
    Canvas draw(Canvas canvas, String title, int rows) {
        int width = columns(canvas) + 4;
        Canvas band = canvas.below(Math.max(0, canvas.rows() - rows - 2));
        band.middle(width + 2 * MARGIN, band.rows()).clear();
        Canvas box = band.middle(width, band.rows());
        Canvas inside = box.border(CellStyle.STRONG);
        box.put(2, 0, width - 4, " " + title + " ", CellStyle.STRONG);
        return inside;
    }

    /** Draws lines at the bottom of the canvas, in its full width, below a rule with a title. */
    static void drawBand(Canvas canvas, String title, String note, List<PopupLine> lines) {
        Canvas band = canvas.below(canvas.rows() - lines.size() - 1);
        band.clear();
        band.put(0, 0, band.glyph(Glyph.HORIZONTAL).repeat(band.columns()), CellStyle.STRONG);
        String right = note.isEmpty() ? "" : " " + note + " ";
        int column = band.columns() - right.length() - 1;
        band.put(1, 0, " " + band.fit(title, Math.max(0, column - 4)) + " ", CellStyle.STRONG);
        band.put(column, 0, right, CellStyle.STRONG);
        PopupLine.draw(band.below(1), lines);
    }

    /** Returns the hints for a popup's own keys, followed by those that scroll, if it does. */
    List<String> keys(String... own) {
        return Stream.concat(Stream.of(own), Stream.of("Up/Down scroll").filter(_ -> scrolls()))
                .toList();
    }

    /** Scrolls if the key is a movement key. Returns false if the key closes the popup. */
    boolean press(KeyStroke key) {
        String name = key.getKeyType() == KeyType.Character
                ? (key.isCtrlDown() ? "^" : "") + key.getCharacter()
                : key.getKeyType().name();
        long by = switch (name) {
            case "j", "ArrowDown" -> 1;
            case "k", "ArrowUp" -> -1;
            case "^f", "PageDown" -> PAGE;
            case "^b", "PageUp" -> -PAGE;
            case "G", "End" -> maxTop;
            case "g", "Home" -> -top;
            default -> 0;
        };
        top = (int) Math.max(0, Math.min(maxTop, top + by));
        return key.getKeyType() != KeyType.Escape && key.getKeyType() != KeyType.Enter;
    }
}
