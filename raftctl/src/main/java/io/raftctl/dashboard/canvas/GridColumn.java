package io.raftctl.dashboard.canvas;

import java.util.function.Function;

/**
 * A column of a dashboard table.
 *
 * @param rank the column with the highest rank is the first to be hidden on a narrow screen. A
 *     column of rank 0 is never hidden.
 * @param minWidth space for the values that are to be expected, so that the table does not move
 *     when they change
 */
public record GridColumn<T>(String header, Align align, int rank, int minWidth, Cell<T> cell) {
    private static final int MIN_REST_WIDTH = 16;

    /** The alignment of text within a column. */
    public enum Align {
        LEFT,
        RIGHT,
        /** Left-aligned, with a share of the width that the other columns leave. */
        REST
    }

    /** The content of a column. */
    public interface Cell<T> {
        /** Returns a row's text. Only a {@link Align#REST} column may depend on the width. */
        Spans of(T row, int width);
    }

    public static <T> GridColumn<T> left(String header, int rank, Function<T, String> text) {
        return new GridColumn<>(
                header, Align.LEFT, rank, 0, (row, width) -> value(text.apply(row)));
    }

    public static <T> GridColumn<T> right(String header, int rank, Function<T, String> text) {
        return new GridColumn<>(
                header, Align.RIGHT, rank, 0, (row, width) -> value(text.apply(row)));
    }

    public static <T> GridColumn<T> rest(String header, Function<T, String> text) {
        return new GridColumn<>(
                header, Align.REST, 0, MIN_REST_WIDTH, (row, width) -> value(text.apply(row)));
    }

    /** An unknown value is drawn faintly. */
    private static Spans value(String text) {
        return Spans.of(text, text.equals("-") ? CellStyle.FAINT : CellStyle.PLAIN);
    }

    public GridColumn<T> atLeast(int width) {
        return new GridColumn<>(header, align, rank, width, cell);
    }

    public GridColumn<T> styled(Function<T, CellStyle> style) {
        return new GridColumn<>(
                header,
                align,
                rank,
                minWidth,
                (row, width) -> Spans.of(cell.of(row, width).text(), style.apply(row)));
    }

    public GridColumn<T> faint() {
        return styled(row -> CellStyle.FAINT);
    }
}
