package io.raftctl.log;

import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.Text;
import io.raftctl.storage.entries.LogEntry;
import io.raftctl.storage.entries.Operation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An entry as {@code log show} lists it.
 *
 * @param committed whether it is known to be committed, or null for a stopped node
 * @param count how many entries it stands for; more than one only for a run of lease maintenance
 */
record LogRow(LogEntry entry, @Nullable Boolean committed, long count) {
    LogRow(LogEntry entry, @Nullable Boolean committed) {
        this(entry, committed, 1);
    }

    boolean continuesWith(LogRow next) {
        return next.entry.index() == entry.index() + count
                && next.entry.term() == entry.term()
                && Objects.equals(next.committed, committed)
                && LeaseMaintenance.matches(next.entry.description());
    }

    LogRow extended() {
        return new LogRow(entry, committed, count + 1);
    }

    /** Returns the layout of the list. With {@code values}, it shows each operation's value. */
    static Listing.Shape<LogRow> shape(boolean values) {
        List<Column<LogRow>> columns = new ArrayList<>();
        columns.add(Column.of("INDEX", row -> row.entry.index()));
        columns.add(Column.of("TIME", LogRow::time));
        columns.add(Column.of("TERM", row -> row.entry.term()));
        columns.add(Column.of("LEADER", row -> row.entry.leader()));
        columns.add(Column.wide("TYPE", row -> row.entry.type()));
        columns.add(Column.wide("SIZE", LogRow::size));
        columns.add(Column.wide("COMMITTED", LogRow::committedText));
        columns.add(
                Column.of("BY", row -> row.entry.by() == null ? null : printable(row.entry.by())));
        if (values) {
            columns.add(Column.of("WHAT", row -> row.doubt() + row.withValues()));
        } else {
            columns.add(Column.narrow("WHAT", row -> row.doubt() + row.description()));
            columns.add(Column.wide("WHAT", LogRow::withAddresses));
        }
        return new Listing.Shape<>("entries", columns, (json, row) -> row.json(json, values));
    }

    private static String printable(String text) {
        return Text.printable(text.getBytes(StandardCharsets.UTF_8));
    }

    private String time() {
        return Text.clockWithMillis(entry.timeMs(), System.currentTimeMillis());
    }

    private String size() {
        return Text.size(entry.sizeBytes());
    }

    private @Nullable String committedText() {
        return committed == null ? null : committed ? "yes" : "no";
    }

    private String doubt() {
        return Boolean.FALSE.equals(committed) ? "(not committed) " : "";
    }

    private String description() {
        return count == 1
                ? printable(entry.description())
                : LeaseMaintenance.describe(count) + ", to " + (entry.index() + count - 1);
    }

    private String withAddresses() {
        return description()
                + (entry.type().equals("config") ? " [" + printable(entry.summary()) + "]" : "");
    }

    private List<Operation> operations() {
        return entry.write() == null ? List.of() : entry.write().operations();
    }

    private String withValues() {
        return operations().isEmpty()
                ? description()
                : operations().stream().map(LogRow::text).collect(Collectors.joining("; "));
    }

    private static String text(Operation op) {
        return (op.isElse() ? "else " : "")
                + op.op() + " " + Text.printable(op.key())
                + (op.end() == null ? "" : "...")
                + (op.detail().isEmpty() ? "" : " " + op.detail())
                + (op.value() == null ? "" : " '" + Text.printable(op.value()) + "'");
    }

    private void json(Json json, boolean values) {
        json.put("index", entry.index())
                .put("term", entry.term())
                .put("type", entry.type())
                .put("sizeBytes", entry.sizeBytes())
                .put("committed", committed)
                .time("time", entry.timeMs())
                .put("summary", entry.summary())
                .put("by", entry.by())
                .put("session", entry.write() == null ? null : entry.write().session())
                .array("operations", operations(), (each, op) -> json(each, op, values))
                .put("leader", entry.leader())
                .put("description", entry.description())
                .put("cause", entry.cause());
    }

    private static void json(Json json, Operation op, boolean values) {
        json.put("op", op.op()).put("branch", op.branch()).bytes("key", op.key());
        if (op.end() != null) {
            json.bytes("end", op.end());
        }
        if (op.value() != null) {
            json.put("valueBytes", op.value().length);
            if (values) {
                json.bytes("value", op.value());
            }
        }
        if (!op.detail().isEmpty()) {
            json.put("detail", op.detail());
        }
    }
}
