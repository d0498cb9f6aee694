package io.raftctl.cli.output;

import io.raftd.text.NameColumn;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Prints rows as they arrive. The output is a table, JSON lines, or an array in one JSON document.
 *
 * <p>If fetching the rows fails, the caller skips {@link #end}. The JSON document then stays
 * unterminated, so a script cannot mistake it for a complete result.
 */
public final class Listing<T> {
    /**
     * Defines the table columns and the JSON fields of a row. {@code name} is the key of the JSON
     * array.
     */
    public record Shape<T>(String name, List<Column<T>> columns, BiConsumer<Json, T> members) {}

    private final Output output;
    private final Shape<T> shape;
    private final Table<T> table;
    private boolean begun;

    Listing(Output output, Shape<T> shape, TextStyle style) {
        this.output = output;
        this.shape = shape;
        this.table = new Table<>(shape.columns(), style);
    }

    /** Cuts the last cell of each row of a table, so that the row fits into this many columns. */
    public void cutTo(ToIntFunction<T> width) {
        table.cutTo(width);
    }

    /**
     * Makes a column wide enough for names that later batches may have. A row that is printed
     * cannot be widened, so call this before the first batch.
     */
    public void reserve(String header, NameColumn names) {
        table.reserve(header, names.width());
    }

    /** Prints a batch of rows and flushes the output. */
    public void add(List<T> rows) {
        switch (output.format()) {
            case TABLE, WIDE -> {
                table.render(rows, output::write);
                begun = true;
            }
            case JSONL ->
                rows.forEach(row -> output.writeJson(json -> shape.members().accept(json, row)));
            case JSON ->
                rows.forEach(row -> {
                    output.write(begun ? "," : Json.opening(shape.name()));
                    Json.element(json -> shape.members().accept(json, row), output::write);
                    begun = true;
                });
        }
        output.flush();
    }

    /** Finishes the listing after the last row. */
    public void end() {
        end(json -> {});
    }

    /** Finishes the listing. A JSON document gets these fields after its array. */
    public void end(Consumer<Json> summary) {
        if (!begun) {
            switch (output.format()) {
                case TABLE, WIDE -> table.render(List.of(), output::write);
                case JSONL -> {}
                case JSON -> output.write(Json.opening(shape.name()));
            }
        }
        if (output.format() == OutputFormat.JSON) {
            output.write(Json.closing(summary) + "\n");
        }
        output.flush();
    }
}
