package io.raftctl.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.NodeArgument;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.offline.StoppedNode;
import io.raftctl.output.Listing;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.ShellWord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** {@code raftctl snapshot list}: lists the snapshots of running nodes or of a data directory. */
final class SnapshotListCommand extends Verb implements Callable<Integer> {
    private final NodeArgument node = new NodeArgument();
    private @Nullable Path directory;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "List the snapshots of the nodes",
                "Shows the newest snapshot of each running node.",
                "With --data-dir, it lists and verifies all snapshots of a stopped node.",
                "CREATED is the time of the last entry in the snapshot.",
                "CHECKSUM (-o wide) is the file's SHA-256. Snapshots taken at the same"
                        + " log index are identical on all nodes.",
                "Exit code 9: a snapshot in DIR is damaged.");
        node.describe(syntax, "all that answer");
        syntax.option("--data-dir")
                .label("DIR")
                .about("data directory of a stopped node")
                .takes(Path.class, value -> directory = value);
        syntax.examples(
                "raftctl snapshot list",
                "raftctl snapshot list --node n2 -o json",
                "raftctl snapshot list --data-dir /var/lib/raftd -o wide");
    }

    @Override
    public Integer call() {
        if (directory == null) {
            listRunning(node.name());
        } else {
            node.checkAbsent("--data-dir");
            listStopped(directory);
        }
        return 0;
    }

    private void listRunning(@Nullable String name) {
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        try (ClusterProbe probe = new ClusterProbe(globals(), timeout)) {
            ClusterView view = probe.view(ClusterProbe.MAX_LAG, timeout);
            List<NodeView> nodes =
                    name == null ? view.nodes() : List.of(SnapshotNodeSelector.named(view, name));
            Listing<SnapshotRow> listing = globals().output().listing(SnapshotRow.SHAPE);
            for (NodeView each : nodes) {
                if (each.isReachable()) {
                    RemoteSnapshots snapshots = new RemoteSnapshots(
                            probe, each.name(), new Deadline(globals(), timeout, timeout));
                    listing.add(snapshots.list().stream()
                            .map(info -> SnapshotRow.of(each.name(), info))
                            .toList());
                } else {
                    globals().say(each.name() + " is unreachable: " + each.error());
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
        List<String> defects = contents.snapshots().stream()
                .map(StoppedNode.SnapshotEntry::defect)
                .filter(Objects::nonNull)
                .toList();
        if (!defects.isEmpty()) {
            throw new Failure(
                            ErrorCode.CORRUPT,
                            from + " has " + Phrases.count(defects.size(), "damaged snapshot"))
                    .withDetails(defects)
                    .withNext("raftctl log rebuild --data-dir " + ShellWord.of(from));
        }
    }
}
