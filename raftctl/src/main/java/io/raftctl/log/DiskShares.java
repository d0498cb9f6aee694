package io.raftctl.log;

import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.output.TextPage;
import io.raftd.protocol.wire.DiskUsage;

import java.util.List;

/** Shows what each kind of a node's files takes of its disk, and what it may take. */
record DiskShares(DiskUsage disk) {
    private record Row(String name, DiskUsage.Share share) {}

    private static final List<Column<Row>> COLUMNS = List.of(
            Column.of("FILES", Row::name),
            Column.of("SIZE", row -> Text.size(row.share.getBytes())),
            Column.of("LIMIT", row -> Text.size(row.share.getLimitBytes())));

    private List<Row> rows() {
        return List.of(
                new Row("log", disk.getLog()),
                new Row("snapshots", disk.getSnapshots()),
                new Row("history", disk.getHistory()),
                new Row("archive", disk.getArchive()));
    }

    /**
     * Adds a table after that of the segments. Without headers, a script could not tell them apart.
     */
    void text(TextPage page) {
        if (page.style().headers()) {
            page.heading("");
            page.table(COLUMNS, rows());
        }
    }

    void json(Json json) {
        json.put("roomBytes", disk.getRoomBytes())
                .put("freeBytes", disk.getFreeBytes())
                .put("neededBytes", disk.getNeededBytes())
                .put("reserveBytes", disk.getReserveBytes());
        for (Row row : rows()) {
            json.object(
                    row.name,
                    () -> json.put("sizeBytes", row.share.getBytes())
                            .put("limitBytes", row.share.getLimitBytes()));
        }
    }
}
