package io.raftctl.output;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Renders a text table in the style of kubectl: upper-case headers, two spaces between columns and
 * no borders. Rows may arrive in batches. A later batch can widen a column but never narrows it.
 */
final class Table<T> {
    private static final int GAP = 2;

    private final List<Column<T>> columns;
    private final TextStyle style;
    private final int[] widths;
    private boolean headersDone;

    Table(List<Column<T>> columns, TextStyle style) {
        this.columns =
                columns.stream().filter(column -> column.width().suits(style)).toList();
        this.style = style;
        this.widths = new int[this.columns.size()];
        this.headersDone = !style.headers();
    }

    /** Renders a batch of rows. The first batch includes the headers, if they are enabled. */
    String render(List<T> rows) {
        List<List<String>> lines = new ArrayList<>();
        if (!headersDone) {
            lines.add(columns.stream().map(Column::header).toList());
        }
        for (T row : rows) {
            lines.add(columns.stream().map(column -> column.text(row)).toList());
        }
        for (List<String> line : lines) {
            widen(line);
        }
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            int row = headersDone ? i : i - 1;
            append(text, lines.get(i), row < 0 ? null : tones(rows.get(row)));
        }
        headersDone = true;
        return text.toString();
    }

    private void widen(List<String> line) {
        for (int c = 0; c < widths.length; c++) {
            widths[c] = Math.max(widths[c], DisplayWidth.of(line.get(c)));
        }
    }

    private List<Tone> tones(T row) {
        return columns.stream().map(column -> column.tone().apply(row)).toList();
    }

    private void append(StringBuilder text, List<String> line, @Nullable List<Tone> tones) {
        for (int c = 0; c < widths.length; c++) {
            String cell = line.get(c);
            text.append(tones == null || !style.color() ? cell : tones.get(c).of(cell));
            if (c < widths.length - 1) {
                text.append(" ".repeat(widths[c] - DisplayWidth.of(cell) + GAP));
            }
        }
        text.append('\n');
    }
}
