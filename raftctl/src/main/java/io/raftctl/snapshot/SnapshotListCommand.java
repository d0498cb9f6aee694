package io.raftctl.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.offline.StoppedNode;
import io.raftctl.output.Listing;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.ErrorCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code raftctl snapshot list}: lists the snapshots of running nodes or of a data directory. */
final class SnapshotListCommand extends Verb implements Callable<Integer> {
    private @Nullable String node;
    private @Nullable Path directory;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Lists the newest snapshot of each node; with --data-dir, all of one.",
                "CREATED is when the last entry in it was made, CHECKSUM the SHA-256 of",
                "its file: nodes with a snapshot of the same index have the same file.",
                "With --data-dir each is verified, and exit code 9 when one is damaged.");
        syntax.option("--node")
                .label("ID")
                .about("id or address of the node (default: every one that answers)")
                .takes(String.class, value -> node = value);
        syntax.option("--data-dir")
                .label("DIR")
                .about("the data directory of a node that is stopped")
                .takes(Path.class, value -> directory = value);
        syntax.examples(
                "raftctl snapshot list",
                "raftctl snapshot list --node n2 -o json",
                "raftctl snapshot list --data-dir /var/lib/raftd -o wide");
    }

    @Override
    public Integer call() {
        if (directory == null) {
            listRunning();
        } else if (node != null) {
            throw Failure.usage("--node and --data-dir exclude each other");
        } else {
            listStopped(directory);
        }
        return 0;
    }

    private void listRunning() {
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        try (ClusterProbe probe = new ClusterProbe(globals(), timeout)) {
            ClusterView view = probe.view(ClusterProbe.MAX_LAG, timeout);
            List<NodeView> nodes =
                    node == null ? view.nodes() : List.of(SnapshotNodeSelector.named(view, node));
            Listing<SnapshotRow> listing = globals().output().listing(SnapshotRow.SHAPE);
            for (NodeView each : nodes) {
                if (each.isReachable()) {
                    RemoteSnapshots snapshots = new RemoteSnapshots(
                            probe, each.name(), new Deadline(globals(), timeout, timeout));
                    listing.add(snapshots.list().stream()
                            .map(info -> SnapshotRow.of(each.name(), info))
                            .toList());
                } else {
                    globals().say(each.name() + " does not answer: " + each.error());
                }
            }
            listing.end();
        }
    }

    private void listStopped(Path from) {
        StoppedNode.Contents contents = StoppedNode.check(from);
        Listing<SnapshotRow> listing = globals().output().listing(SnapshotRow.SHAPE);
        listing.add(contents.snapshots().stream()
                .map(entry -> SnapshotRow.of(contents.node(), entry))
                .toList());
        listing.end();
        String defects = contents.snapshots().stream()
                .map(StoppedNode.SnapshotEntry::defect)
                .filter(Objects::nonNull)
                .collect(Collectors.joining("\n  "));
        if (!defects.isEmpty()) {
            throw new Failure(ErrorCode.CORRUPT, defects);
        }
    }
}
