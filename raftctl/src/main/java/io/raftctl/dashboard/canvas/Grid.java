package io.raftctl.dashboard.canvas;

import io.raftctl.dashboard.canvas.GridColumn.Align;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Draws a table on a canvas. The table scrolls to keep the selected row visible, and drops less
 * important columns if the canvas is too narrow.
 */
public final class Grid<T> {
    private static final int GAP = 2;
    private static final int MARK = 2;
    private static final int MIN_REST_WIDTH = 16;
    private static final int MIN_WIDTH_LIMIT = 8;

    private final List<GridColumn<T>> columns;

    public Grid(List<GridColumn<T>> columns) {
        this.columns = List.copyOf(columns);
    }

    /**
     * Draws the header and as many rows as fit.
     *
     * @param selected the index of the selected row, or a negative number for none
     * @return the number of canvas rows used
     */
    public int draw(Canvas canvas, List<T> rows, int selected) {
        List<GridColumn<T>> shown = new ArrayList<>(columns);
        int maxWidth = Math.max(MIN_WIDTH_LIMIT, canvas.columns() / 4);
        List<Integer> widths = fit(canvas, shown, rows, maxWidth);
        int column = MARK;
        for (int c = 0; c < shown.size(); c++) {
            GridColumn<T> col = shown.get(c);
            int width = widths.get(c);
            put(canvas, column, 0, width, col.align(), col.header(), CellStyle.FAINT);
            column += width + GAP;
        }
        int space = Math.max(0, canvas.rows() - 1);
        int first = first(rows.size(), selected, space);
        int count = Math.min(space, rows.size() - first);
        for (int r = 0; r < count; r++) {
            boolean marked = first + r == selected;
            drawRow(
                    canvas.part(0, 1 + r, canvas.columns(), 1),
                    shown,
                    widths,
                    rows.get(first + r),
                    marked);
        }
        return 1 + count;
    }

    private void drawRow(
            Canvas line, List<GridColumn<T>> shown, List<Integer> widths, T row, boolean selected) {
        if (selected) {
            line.blank(0, CellStyle.SELECTED);
            line.put(0, 0, line.glyph(Glyph.SELECTED), CellStyle.SELECTED);
        }
        int column = MARK;
        for (int c = 0; c < shown.size(); c++) {
            GridColumn<T> col = shown.get(c);
            int width = widths.get(c);
            CellStyle style = selected ? CellStyle.SELECTED : col.style().apply(row);
            put(line, column, 0, width, col.align(), col.text().apply(row), style);
            column += width + GAP;
        }
    }

    /** Returns the index of the first visible row, centring the selected row if possible. */
    public static int first(int rows, int selected, int space) {
        return Math.max(0, Math.min(selected - space / 2, rows - space));
    }

    /**
     * Removes columns from {@code shown} until the table fits. Returns the widths of the remaining
     * columns.
     */
    private List<Integer> fit(
            Canvas canvas, List<GridColumn<T>> shown, List<T> rows, int maxWidth) {
        List<Integer> widths = new ArrayList<>();
        for (GridColumn<T> col : shown) {
            widths.add(measure(canvas, col, rows, maxWidth));
        }
        while (sum(widths) > canvas.columns()) {
            GridColumn<T> dropped = shown.stream()
                    .max(Comparator.comparingInt(GridColumn::rank))
                    .orElse(null);
            if (dropped == null || dropped.rank() == 0) {
                break;
            }
            widths.remove(shown.indexOf(dropped));
            shown.remove(dropped);
        }
        for (int c = 0; c < shown.size(); c++) {
            if (shown.get(c).align() == Align.REST) {
                widths.set(c, Math.max(0, widths.get(c) + canvas.columns() - sum(widths)));
            }
        }
        return widths;
    }

    private static int sum(List<Integer> widths) {
        int gaps = GAP * Math.max(0, widths.size() - 1);
        return MARK + gaps + widths.stream().mapToInt(Integer::intValue).sum();
    }

    private static <T> int measure(
            Canvas canvas, GridColumn<T> column, List<T> rows, int maxWidth) {
        if (column.align() == Align.REST) {
            return MIN_REST_WIDTH;
        }
        int width = canvas.width(column.header());
        for (T row : rows) {
            width = Math.max(width, canvas.width(column.text().apply(row)));
        }
        return Math.min(width, maxWidth);
    }

    private static void put(
            Canvas canvas,
            int column,
            int row,
            int width,
            Align align,
            String text,
            CellStyle style) {
        int indent = align == Align.RIGHT ? Math.max(0, width - canvas.width(text)) : 0;
        canvas.put(column + indent, row, width - indent, text, style);
    }
}
