package io.raftctl.log;

import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.log.LogComparison.EntryRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code raftctl log compare}. It lists ranges of entries and the nodes that hold
 * each range, then says whether the logs agree.
 */
record CompareDocument(List<? extends ComparedLog> logs, LogComparison found) implements Document {
    private static final List<Column<EntryRange>> COLUMNS = List.of(
            Column.of("TERM", EntryRange::term),
            Column.of("FIRST", EntryRange::firstIndex),
            Column.of("LAST", EntryRange::lastIndex),
            Column.of("COMMITTED", range -> range.committed() ? "yes" : "no"),
            Column.of(
                    "NODES",
                    range -> String.join(",", range.nodes().stream().sorted().toList())));

    /** Returns the result of the comparison as one sentence. */
    private String verdict() {
        if (found.divergesAt() > 0) {
            return "Committed entries first differ at index " + found.divergesAt();
        }
        return found.firstDifference() > 0
                ? "Committed entries agree; uncommitted entries first differ at index "
                        + found.firstDifference()
                : "No differences up to index " + found.agreesTo();
    }

    @Override
    public void text(TextPage page) {
        page.table(COLUMNS, found.ranges());
        page.heading("");
        page.heading(verdict());
    }

    @Override
    public void json(Json json) {
        json.put("diverged", found.divergesAt() > 0)
                .put("divergesAt", orNull(found.divergesAt()))
                .put("partsAt", orNull(found.firstDifference()))
                .put("agreesTo", found.agreesTo())
                .array(
                        "nodes",
                        logs,
                        (entry, log) -> entry.put("node", log.name())
                                .put("firstIndex", log.firstIndex())
                                .put("lastIndex", log.lastIndex())
                                .put("commitIndex", log.commitIndex()))
                .array(
                        "stretches",
                        found.ranges(),
                        (entry, range) -> entry.put("term", range.term())
                                .put("firstIndex", range.firstIndex())
                                .put("lastIndex", range.lastIndex())
                                .put("committed", range.committed())
                                .strings("nodes", range.nodes()));
    }

    private static @Nullable Long orNull(long index) {
        return index == 0 ? null : Long.valueOf(index);
    }
}
