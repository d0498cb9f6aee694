package io.raftctl.backup.snapshot;

import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Text;
import io.raftctl.storage.files.StoppedNode.SnapshotEntry;
import io.raftctl.storage.files.StoppedNode.SnapshotMetadata;
import io.raftd.protocol.wire.SnapshotInfo;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One row in the output of {@code raftctl snapshot list} or {@code raftctl snapshot take}. If the
 * snapshot is damaged, the index, term, checksum and time are null.
 *
 * @param file the path on a running node's host, or within a stopped node's data directory; null if
 *     the node does not report it
 * @param timeMs the creation time of the snapshot's last entry, in milliseconds since the epoch
 * @param valid whether the file is intact, or null if it was not verified
 * @param error a description of the damage, if any
 */
record SnapshotRow(
        @Nullable String node,
        @Nullable String file,
        @Nullable Long index,
        @Nullable Long term,
        long fileBytes,
        @Nullable String checksum,
        @Nullable Long timeMs,
        @Nullable Boolean valid,
        @Nullable String error) {
    /** Returns the columns of a table whose rows hold snapshots. */
    static <T> List<Column<T>> columns(Function<T, SnapshotRow> row, boolean alwaysFile) {
        Function<T, @Nullable Object> file = each -> row.apply(each).file;
        return List.of(
                Column.of("NODE", each -> row.apply(each).node),
                Column.of("INDEX", each -> row.apply(each).index),
                Column.of("TERM", each -> row.apply(each).term),
                Column.of("SIZE", each -> Text.size(row.apply(each).fileBytes)),
                Column.of("LAST-WRITE", each -> row.apply(each).lastWrite()),
                alwaysFile ? Column.of("FILE", file) : Column.wide("FILE", file),
                Column.wide("CHECKSUM", each -> row.apply(each).checksum));
    }

    private @Nullable String lastWrite() {
        return timeMs == null ? null : Text.clock(timeMs, System.currentTimeMillis());
    }

    static SnapshotRow of(String node, SnapshotInfo info, String file) {
        return new SnapshotRow(
                node,
                file.isEmpty() ? null : file,
                info.getIndex(),
                info.getTerm(),
                info.getBytes(),
                info.getDigest(),
                info.getWallTimeMs(),
                null,
                null);
    }

    static SnapshotRow of(@Nullable String node, SnapshotEntry entry) {
        SnapshotMetadata metadata = entry.metadata();
        return new SnapshotRow(
                node,
                entry.file(),
                metadata == null ? null : metadata.index(),
                metadata == null ? null : metadata.term(),
                entry.bytes(),
                metadata == null ? null : metadata.checksum(),
                metadata == null ? null : metadata.timeMs(),
                metadata != null,
                entry.defect());
    }

    static void json(Json json, SnapshotRow row) {
        json.put("node", row.node)
                .put("file", row.file)
                .put("index", row.index)
                .put("term", row.term)
                .put("fileBytes", row.fileBytes)
                .put("checksum", row.checksum)
                .time("createdAt", row.timeMs)
                .put("valid", row.valid)
                .put("error", row.error);
    }
}
