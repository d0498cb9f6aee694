package io.raftctl.dashboard.canvas;

import java.util.function.Function;

/**
 * A column of a dashboard table: its header, its alignment, and how to get each row's text and
 * style.
 *
 * @param rank decides which columns are hidden on a narrow screen. The column with the highest rank
 *     is hidden first. A column of rank 0 is never hidden.
 */
public record GridColumn<T>(
        String header,
        Align align,
        int rank,
        Function<T, String> text,
        Function<T, CellStyle> style) {
    /** The alignment of text within a column. */
    public enum Align {
        LEFT,
        RIGHT,
        /** Left-aligned, using all the remaining width. A table has at most one such column. */
        REST
    }

    public static <T> GridColumn<T> left(String header, int rank, Function<T, String> text) {
        return new GridColumn<>(header, Align.LEFT, rank, text, row -> CellStyle.PLAIN);
    }

    public static <T> GridColumn<T> right(String header, int rank, Function<T, String> text) {
        return new GridColumn<>(header, Align.RIGHT, rank, text, row -> CellStyle.PLAIN);
    }

    public static <T> GridColumn<T> rest(String header, Function<T, String> text) {
        return new GridColumn<>(header, Align.REST, 0, text, row -> CellStyle.PLAIN);
    }

    /** Returns a copy of this column with a different style function. */
    public GridColumn<T> styled(Function<T, CellStyle> newStyle) {
        return new GridColumn<>(header, align, rank, text, newStyle);
    }
}
