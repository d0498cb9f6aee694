package io.raftctl.backup.snapshot;

import io.raftctl.cli.output.Listing;

/**
 * One node's row in the output of {@code raftctl snapshot take}.
 *
 * @param isNew false if the node had this snapshot already
 */
record TakenSnapshot(SnapshotRow row, boolean isNew) {
    static final Listing.Shape<TakenSnapshot> SHAPE = new Listing.Shape<>(
            "snapshots", SnapshotRow.columns(TakenSnapshot::row, true), (json, taken) -> {
                SnapshotRow.json(json, taken.row);
                json.change(false, taken.isNew);
            });
}
