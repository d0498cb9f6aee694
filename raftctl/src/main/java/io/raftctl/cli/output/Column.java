package io.raftctl.cli.output;

import io.raftd.text.TerminalText;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A column of a text table. A null or empty cell is printed as {@code -}.
 *
 * @param width the table formats in which the column appears
 * @param cell extracts the cell's value from a row
 * @param tone chooses the cell's colour
 */
public record Column<T>(
        String header, Width width, Function<T, @Nullable Object> cell, Function<T, Tone> tone) {
    /**
     * Says whether a column appears always, only without {@code -o wide}, or only with {@code -o
     * wide}.
     */
    public enum Width {
        ANY,
        NARROW,
        WIDE;

        boolean suits(TextStyle style) {
            return this == ANY || (this == WIDE) == style.wide();
        }
    }

    /** Returns a column that always appears. */
    public static <T> Column<T> of(String header, Function<T, @Nullable Object> cell) {
        return new Column<>(header, Width.ANY, cell, row -> Tone.PLAIN);
    }

    /** Returns a column that appears only with {@code -o wide}. */
    public static <T> Column<T> wide(String header, Function<T, @Nullable Object> cell) {
        return new Column<>(header, Width.WIDE, cell, row -> Tone.PLAIN);
    }

    /**
     * Returns a column that {@code -o wide} omits. Usually a more detailed column takes its place.
     */
    public static <T> Column<T> narrow(String header, Function<T, @Nullable Object> cell) {
        return new Column<>(header, Width.NARROW, cell, row -> Tone.PLAIN);
    }

    /** Returns a copy of this column with coloured cells. */
    public Column<T> toned(Function<T, Tone> newTone) {
        return new Column<>(header, width, cell, newTone);
    }

    /** Returns the cell's text, or the {@link StoredBytes} of a value that is too long for that. */
    Object content(T row) {
        Object value = cell.apply(row);
        if (value instanceof StoredBytes) {
            return value;
        }
        String text = value == null ? "" : value.toString();
        return text.isEmpty() ? "-" : TerminalText.escape(text);
    }
}
