package io.raftctl.dashboard.canvas;

import java.util.function.Function;

/**
 * A column of a grid.
 *
 * @param rank columns of the highest rank go first where there is no room for all; 0: stays
 */
public record GridColumn<T>(
        String header,
        Align align,
        int rank,
        Function<T, String> text,
        Function<T, CellStyle> tone) {
    /** Where in its columns a text is. */
    public enum Align {
        LEFT,
        RIGHT,
        /** From here to the end of the row; of the last column only. */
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

    /** The same in other tones. */
    public GridColumn<T> toned(Function<T, CellStyle> newTone) {
        return new GridColumn<>(header, align, rank, text, newTone);
    }
}
