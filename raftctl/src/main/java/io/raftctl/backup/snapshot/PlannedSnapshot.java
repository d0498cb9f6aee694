package io.raftctl.backup.snapshot;

import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Listing;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.wire.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One node's row in the output of {@code raftctl snapshot take --dry-run}.
 *
 * @param appliedIndex the lowest index that the new snapshot could have, or null if the node is
 *     unreachable
 * @param snapshotIndex the index of the newest snapshot, or null if there is none or the node is
 *     unreachable
 * @param wouldTake whether the node would take a new snapshot
 */
record PlannedSnapshot(
        String node, @Nullable Long appliedIndex, @Nullable Long snapshotIndex, boolean wouldTake) {
    static final Listing.Shape<PlannedSnapshot> SHAPE = new Listing.Shape<>(
            "snapshots",
            List.of(
                    Column.of("NODE", PlannedSnapshot::node),
                    Column.of("APPLIED", PlannedSnapshot::appliedIndex),
                    Column.of("SNAPSHOT", PlannedSnapshot::snapshotIndex),
                    Column.of("PLAN", PlannedSnapshot::action)),
            PlannedSnapshot::json);

    static PlannedSnapshot of(NodeView node) {
        Status status = node.status();
        if (status == null) {
            return new PlannedSnapshot(node.name(), null, null, false);
        }
        long newest = status.getSnapshotIndex();
        return new PlannedSnapshot(
                node.name(),
                status.getAppliedIndex(),
                newest == 0 ? null : newest,
                newest < status.getAppliedIndex());
    }

    private String action() {
        return appliedIndex == null
                ? "none: unreachable"
                : wouldTake ? "take a snapshot" : "none: up to date";
    }

    private static void json(Json json, PlannedSnapshot planned) {
        json.put("node", planned.node)
                .put("appliedIndex", planned.appliedIndex)
                .put("snapshotIndex", planned.snapshotIndex)
                .put("wouldTake", planned.wouldTake)
                .change(true, planned.wouldTake);
    }
}
