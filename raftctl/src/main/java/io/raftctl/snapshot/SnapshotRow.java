package io.raftctl.snapshot;

import io.raftctl.offline.StoppedNode.SnapshotEntry;
import io.raftctl.offline.StoppedNode.SnapshotMetadata;
import io.raftctl.output.Column;
import io.raftctl.output.Json;
import io.raftctl.output.Listing;
import io.raftctl.output.Text;
import io.raftd.protocol.wire.SnapshotInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One row in the output of {@code raftctl snapshot list} or {@code raftctl snapshot take}. If the
 * snapshot was reported by a running node, {@code file} is null. If the snapshot is damaged, the
 * index, term, checksum and time are null.
 *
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
    static final Listing.Shape<SnapshotRow> SHAPE = new Listing.Shape<>(
            "snapshots",
            List.of(
                    Column.of("NODE", SnapshotRow::node),
                    Column.of("INDEX", SnapshotRow::index),
                    Column.of("TERM", SnapshotRow::term),
                    Column.of("SIZE", row -> Text.size(row.fileBytes)),
                    Column.of(
                            "LAST-WRITE",
                            row -> row.timeMs == null
                                    ? null
                                    : Text.clock(row.timeMs, System.currentTimeMillis())),
                    Column.wide("FILE", SnapshotRow::file),
                    Column.wide("CHECKSUM", SnapshotRow::checksum)),
            SnapshotRow::json);

    static SnapshotRow of(String node, SnapshotInfo info) {
        return new SnapshotRow(
                node,
                null,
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
