package io.raftctl.dashboard.canvas;

import com.googlecode.lanterna.SGR;
import com.googlecode.lanterna.TextCharacter;
import com.googlecode.lanterna.graphics.TextGraphics;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A rectangular area of the terminal screen to draw text on. All drawing is clipped to the area.
 */
public final class Canvas {
    /**
     * The typical width of one pane in a split terminal. A narrower window shows only the
     * essentials.
     */
    public static final int NARROW = 60;

    /**
     * The width of a standard terminal. In a narrower window, the dashboard omits some table
     * columns and shortens some texts.
     */
    public static final int NORMAL = 80;

    /** A canvas of at least this width has space for extra table columns. */
    public static final int WIDE = 100;

    private final TextGraphics graphics;
    private final boolean ascii;
    private final Function<CellStyle, TextCharacter> blank;
    private final Area area;

    /** What a click selects where. All parts of a screen share the list. */
    private final List<Target> targets;

    private record Target(Area area, Object selected) {}

    /** A rectangle in screen coordinates, which start at the top left corner. */
    private record Area(int left, int top, int columns, int rows) {}

    private Canvas(
            TextGraphics graphics,
            boolean ascii,
            Function<CellStyle, TextCharacter> blank,
            Area area,
            List<Target> targets) {
        this.targets = targets;
        this.graphics = graphics;
        this.ascii = ascii;
        this.blank = blank;
        this.area = area;
    }

    /** Returns a canvas that covers the whole screen. */
    public static Canvas of(TextGraphics graphics, boolean ascii, boolean color) {
        var size = graphics.getSize();
        return new Canvas(
                graphics,
                ascii,
                style -> style.blank(color),
                new Area(0, 0, size.getColumns(), size.getRows()),
                new ArrayList<>());
    }

    public int columns() {
        return area.columns;
    }

    public int rows() {
        return area.rows;
    }

    /** Returns a canvas for the given rectangle, clipped to this canvas. */
    public Canvas part(int left, int top, int columns, int rows) {
        int l = Math.min(Math.max(0, left), area.columns);
        int t = Math.min(Math.max(0, top), area.rows);
        return new Canvas(
                graphics,
                ascii,
                blank,
                new Area(
                        area.left + l,
                        area.top + t,
                        Math.max(0, Math.min(columns, area.columns - l)),
                        Math.max(0, Math.min(rows, area.rows - t))),
                targets);
    }

    /** Returns this canvas without its first {@code rows} rows. */
    public Canvas below(int rows) {
        return part(0, rows, area.columns, area.rows - rows);
    }

    /** Returns a centred canvas of at most the given size. */
    public Canvas middle(int columns, int rows) {
        return part(
                (area.columns - Math.min(columns, area.columns)) / 2,
                (area.rows - Math.min(rows, area.rows)) / 2,
                columns,
                rows);
    }

    /** Returns this canvas, on which all text is bold and keeps its colour. */
    public Canvas bold() {
        return new Canvas(
                graphics, ascii, blank.andThen(cell -> cell.withModifier(SGR.BOLD)), area, targets);
    }

    /** Returns this canvas, on which text and background swap their colours. */
    public Canvas reversed() {
        return new Canvas(
                graphics,
                ascii,
                blank.andThen(cell -> cell.withModifier(SGR.REVERSE)),
                area,
                targets);
    }

    /** Lets a click on this canvas select something. */
    public void selects(Object selected) {
        targets.add(new Target(area, selected));
    }

    /** Returns what a click on a cell of the screen selects, or null. */
    public @Nullable Object selectedAt(int column, int row) {
        return targets.stream()
                .filter(target -> column >= target.area.left
                        && column < target.area.left + target.area.columns
                        && row >= target.area.top
                        && row < target.area.top + target.area.rows)
                .map(Target::selected)
                .findFirst()
                .orElse(null);
    }

    /** Returns this canvas, on which all text is faint. It serves as the backdrop of a popup. */
    public Canvas dimmed() {
        return new Canvas(graphics, ascii, style -> blank.apply(CellStyle.FAINT), area, targets);
    }

    public int width(Spans text) {
        return width(text.text());
    }

    /** Draws a line, truncated at the right edge. */
    public void put(int column, int row, Spans text) {
        int at = column;
        for (Spans.Span part : text.parts()) {
            put(at, row, part.text(), part.style());
            at += width(part.text());
        }
        if (at > area.columns && column < area.columns - 3) {
            putRight(column, row, glyph(Glyph.DOTS), CellStyle.FAINT);
        }
    }

    /** Shortens a node's name in the middle, because similar names tend to differ at the end. */
    public String fitName(String name, int width) {
        String dots = glyph(Glyph.DOTS);
        int kept = width - dots.length();
        if (name.length() <= width || kept < 2) {
            return fit(name, width);
        }
        return fit(
                name.substring(0, kept / 3)
                        + dots
                        + name.substring(name.length() - kept + kept / 3),
                width);
    }

    public String glyph(Glyph glyph) {
        return glyph.of(ascii);
    }

    /** Returns the number of columns that the text occupies. */
    public int width(String text) {
        return TextWidth.width(TextWidth.clean(text, ascii));
    }

    /** Truncates the text to the given width, and marks the cut with an ellipsis. */
    public String fit(String text, int columns) {
        return TextWidth.fit(TextWidth.clean(text, ascii), columns, glyph(Glyph.DOTS));
    }

    /** Wraps the text to the given width. */
    public List<String> wrap(String text, int columns) {
        return TextWidth.wrap(TextWidth.clean(text, ascii), columns);
    }

    /** Draws text, truncated at the right edge. */
    public void put(int column, int row, String text, CellStyle style) {
        put(column, row, area.columns - column, text, style);
    }

    /** Draws text, truncated to {@code columns}. */
    public void put(int column, int row, int columns, String text, CellStyle style) {
        int space = Math.min(columns, area.columns - column);
        if (row < 0 || row >= area.rows || column < 0 || space <= 0) {
            return;
        }
        TextCharacter sample = blank.apply(style);
        String line = fit(text, space);
        int at = area.left + column;
        for (int i = 0; i < line.length(); i = line.offsetByCodePoints(i, 1)) {
            int c = line.codePointAt(i);
            graphics.setCharacter(at, area.top + row, character(c, sample));
            at += TextWidth.width(c);
        }
    }

    private static TextCharacter character(int c, TextCharacter sample) {
        return Character.isBmpCodePoint(c)
                ? sample.withCharacter((char) c)
                : TextCharacter.fromString(
                        Character.toString(c),
                        sample.getForegroundColor(),
                        sample.getBackgroundColor(),
                        sample.getModifiers())[0];
    }

    /** Draws right-aligned text that starts no further left than {@code column}. */
    public void putRight(int column, int row, String text, CellStyle style) {
        put(Math.max(column, area.columns - width(text)), row, text, style);
    }

    /** Fills a row with spaces in the given style. */
    public void blank(int row, CellStyle style) {
        put(0, row, " ".repeat(area.columns), style);
    }

    public void clear() {
        for (int row = 0; row < area.rows; row++) {
            blank(row, CellStyle.PLAIN);
        }
    }

    /** Draws a border, and returns the area inside it. */
    public Canvas border(CellStyle style) {
        int last = area.rows - 1;
        String line = glyph(Glyph.HORIZONTAL).repeat(Math.max(0, area.columns - 2));
        put(0, 0, glyph(Glyph.TOP_LEFT) + line + glyph(Glyph.TOP_RIGHT), style);
        put(0, last, glyph(Glyph.BOTTOM_LEFT) + line + glyph(Glyph.BOTTOM_RIGHT), style);
        for (int row = 1; row < last; row++) {
            put(0, row, glyph(Glyph.VERTICAL), style);
            put(area.columns - 1, row, glyph(Glyph.VERTICAL), style);
        }
        return part(2, 1, area.columns - 4, area.rows - 2);
    }
}
