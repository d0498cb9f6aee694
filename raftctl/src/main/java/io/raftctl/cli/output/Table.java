package io.raftctl.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Renders a text table in the style of kubectl: upper-case headers, two spaces between columns and
 * no borders. Rows may arrive in batches. A later batch can widen a column but never narrows it.
 */
final class Table<T> {
    private static final int GAP = 2;
    private static final int MIN_CUT_WIDTH = 24;

    private final List<Column<T>> columns;
    private final TextStyle style;
    private final int[] widths;
    private boolean headersDone;
    private ToIntFunction<T> lineWidth = row -> Integer.MAX_VALUE;

    Table(List<Column<T>> columns, TextStyle style) {
        this.columns =
                columns.stream().filter(column -> column.width().suits(style)).toList();
        this.style = style;
        this.widths = new int[this.columns.size()];
        this.headersDone = !style.headers();
    }

    /**
     * Renders a batch of rows, and passes the text on in pieces. The first batch includes the
     * headers, if they are enabled.
     */
    void render(List<T> rows, Consumer<String> to) {
        List<List<?>> lines = new ArrayList<>();
        if (!headersDone) {
            lines.add(columns.stream().map(Column::header).toList());
        }
        for (T row : rows) {
            lines.add(columns.stream().map(column -> column.content(row)).toList());
        }
        for (List<?> line : lines) {
            widen(line);
        }
        for (int i = 0; i < lines.size(); i++) {
            int row = headersDone ? i : i - 1;
            print(
                    row < 0 ? lines.get(i) : cut(lines.get(i), rows.get(row)),
                    row < 0 || !style.color() ? null : tones(rows.get(row)),
                    to);
        }
        headersDone = true;
    }

    void reserve(String header, int width) {
        for (int c = 0; c < widths.length; c++) {
            if (columns.get(c).header().equals(header)) {
                widths[c] = Math.max(widths[c], width);
            }
        }
    }

    void cutTo(ToIntFunction<T> width) {
        lineWidth = width;
    }

    private List<?> cut(List<?> line, T row) {
        int last = widths.length - 1;
        int space = lineWidth.applyAsInt(row);
        for (int c = 0; c < last; c++) {
            space -= widths[c] + GAP;
        }
        space = Math.max(MIN_CUT_WIDTH, space);
        if (last < 0
                || widths[last] <= space
                || !(line.get(last) instanceof String cell)
                || DisplayWidth.of(cell) <= space) {
            return line;
        }
        List<Object> cut = new ArrayList<>(line);
        cut.set(last, DisplayWidth.prefix(cell, space - 3) + "...");
        return cut;
    }

    /** A long value widens no column, because every later row would be padded to its length. */
    private void widen(List<?> line) {
        for (int c = 0; c < widths.length; c++) {
            if (line.get(c) instanceof String cell) {
                widths[c] = Math.max(widths[c], DisplayWidth.of(cell));
            }
        }
    }

    private List<Tone> tones(T row) {
        return columns.stream().map(column -> column.tone().apply(row)).toList();
    }

    private void print(List<?> line, @Nullable List<Tone> tones, Consumer<String> to) {
        for (int c = 0; c < widths.length; c++) {
            boolean last = c == widths.length - 1;
            int padding = GAP;
            if (line.get(c) instanceof String cell) {
                to.accept(tones == null ? cell : tones.get(c).of(cell));
                padding += last ? 0 : widths[c] - DisplayWidth.of(cell);
            } else {
                ((StoredBytes) line.get(c)).printable(to);
            }
            to.accept(last ? "\n" : " ".repeat(padding));
        }
    }
}
