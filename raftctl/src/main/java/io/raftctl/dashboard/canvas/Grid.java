package io.raftctl.dashboard.canvas;

import io.raftctl.dashboard.canvas.GridColumn.Align;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Draws a table on a canvas. The table scrolls to keep the selected row visible, and drops less
 * important columns if the canvas is too narrow. The selected row is bold, and its first cell
 * reversed.
 */
public final class Grid<T> {
    private static final int GAP = 2;
    private static final int CURSOR = 2;
    private static final int MIN_WIDTH_LIMIT = 8;

    /** Of a longer table, only the visible rows set the widths. */
    private static final int MAX_MEASURED = 2000;

    private final List<GridColumn<T>> columns;

    /** A column with its width. */
    private record Slot<T>(GridColumn<T> column, int width) {}

    public Grid(List<GridColumn<T>> columns) {
        this.columns = List.copyOf(columns);
    }

    /**
     * Draws the header and as many rows as fit.
     *
     * @param selected the index of the selected row, or a negative number for none
     */
    public void draw(Canvas canvas, List<T> rows, int selected) {
        int space = Math.max(0, canvas.rows() - 1);
        int first = first(rows.size(), selected, space);
        int end = Math.min(rows.size(), first + space);
        List<Slot<T>> slots =
                fit(canvas, rows.size() > MAX_MEASURED ? rows.subList(first, end) : rows);
        drawRow(canvas, slots, slot -> Spans.faint(slot.column.header()));
        for (int i = first; i < end; i++) {
            T row = rows.get(i);
            Canvas line = canvas.part(0, 1 + i - first, canvas.columns(), 1);
            line.selects(row);
            if (i == selected) {
                line = line.bold();
            } else if (i == first && first > 0 || i == end - 1 && end < rows.size()) {
                line.put(
                        0,
                        0,
                        line.glyph(i == first ? Glyph.MORE_ABOVE : Glyph.MORE_BELOW),
                        CellStyle.FAINT);
            }
            drawRow(line, slots, slot -> slot.column.cell().of(row, slot.width));
            if (i == selected) {
                highlight(line, slots.getFirst(), row);
            }
        }
    }

    private void highlight(Canvas line, Slot<T> first, T row) {
        Canvas cell = line.part(0, 0, CURSOR + first.width + 1, 1).reversed();
        Spans text = first.column.cell().of(row, first.width);
        CellStyle own = text.parts().isEmpty()
                ? CellStyle.PLAIN
                : text.parts().getLast().style();
        CellStyle style = own == CellStyle.FAINT ? CellStyle.PLAIN : own;
        cell.blank(0, style);
        cell.put(0, 0, cell.glyph(Glyph.SELECTED), style);
        drawRow(cell, List.of(first), slot -> Spans.of(text.text(), style));
    }

    private void drawRow(Canvas line, List<Slot<T>> slots, Function<Slot<T>, Spans> content) {
        int left = CURSOR;
        for (Slot<T> slot : slots) {
            Spans text = content.apply(slot);
            int indent = slot.column.align() == Align.RIGHT
                    ? Math.max(0, slot.width - line.width(text))
                    : 0;
            line.part(left, 0, slot.width, 1).put(indent, 0, text);
            left += slot.width + GAP;
        }
    }

    /** Returns the index of the first visible row, centring the selected row if possible. */
    public static int first(int rows, int selected, int space) {
        return Math.max(0, Math.min(selected - space / 2, rows - space));
    }

    private List<Slot<T>> fit(Canvas canvas, List<T> rows) {
        List<Slot<T>> slots = new ArrayList<>();
        columns.forEach(column -> slots.add(new Slot<>(column, measure(canvas, column, rows))));
        while (width(slots) > canvas.columns()) {
            Slot<T> least =
                    Collections.max(slots, Comparator.comparingInt(slot -> slot.column.rank()));
            if (least.column.rank() == 0) {
                break;
            }
            slots.remove(least);
        }
        long sharers =
                slots.stream().filter(slot -> slot.column.align() == Align.REST).count();
        int share = (int) Math.floorDiv(canvas.columns() - width(slots), Math.max(1, sharers));
        slots.replaceAll(slot -> slot.column.align() == Align.REST
                ? new Slot<>(slot.column, Math.max(0, slot.width + share))
                : slot);
        return slots;
    }

    private int width(List<Slot<T>> slots) {
        return CURSOR - GAP + slots.stream().mapToInt(slot -> slot.width + GAP).sum();
    }

    private int measure(Canvas canvas, GridColumn<T> column, List<T> rows) {
        if (column.align() == Align.REST) {
            return column.minWidth();
        }
        int width = canvas.width(column.header());
        for (T row : rows) {
            width = Math.max(width, canvas.width(column.cell().of(row, 0)));
        }
        return Math.max(column.minWidth(), Math.min(width, maxWidth(canvas)));
    }

    /** Returns the width beyond which a column's values are truncated. */
    public static int maxWidth(Canvas canvas) {
        return Math.max(MIN_WIDTH_LIMIT, canvas.columns() * 2 / 5);
    }
}
