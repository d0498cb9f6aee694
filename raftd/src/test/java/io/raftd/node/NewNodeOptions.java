package io.raftd.node;

import io.raftd.node.port.PeerCapabilities;
import io.raftd.raft.Settings;

import java.util.List;

/** Builds the options of a new node without the autopilot. */
public final class NewNodeOptions {
    private NewNodeOptions() {}

    public static NodeOptions of(
            String address,
            List<NodeOptions.Listed> bootstrap,
            Settings settings,
            long inboxBytes,
            SnapshotPolicy snapshots,
            PeerCapabilities capabilities,
            StateBudget state) {
        return new NodeOptions(
                address,
                address,
                bootstrap,
                settings,
                inboxBytes,
                snapshots,
                capabilities,
                state,
                false,
                List.of(),
                true);
    }
}
