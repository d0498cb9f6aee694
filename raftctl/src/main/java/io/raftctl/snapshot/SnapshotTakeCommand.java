package io.raftctl.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.output.Listing;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.SnapshotInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** {@code raftctl snapshot take}: triggers a snapshot on one node or on every cluster member. */
final class SnapshotTakeCommand extends Verb implements Callable<Integer> {
    private @Nullable String node;
    private boolean all;
    private boolean dryRun;

    private final SnapshotTimeouts timeouts = new SnapshotTimeouts();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Lets a node take a snapshot of what it has applied, and waits for it.",
                "A node whose newest snapshot has all of that takes no other.",
                "A node that is still writing one is waited for.");
        syntax.option("--node")
                .label("ID")
                .about("id or address of the node (default: the leader)")
                .takes(String.class, value -> node = value);
        syntax.option("--all").about("every member, one after the other").flag(on -> all = on);
        syntax.option("--dry-run")
                .about("say what would be done, and do nothing")
                .flag(on -> dryRun = on);
        timeouts.describe(syntax);
        syntax.examples(
                "raftctl snapshot take",
                "raftctl snapshot take --node n2",
                "raftctl snapshot take --all -o jsonl",
                "raftctl snapshot take --all --dry-run");
    }

    @Override
    public Integer call() {
        if (all && node != null) {
            throw Failure.usage("--node and --all exclude each other");
        }
        try (ClusterProbe probe = new ClusterProbe(globals(), Globals.REQUEST_TIMEOUT)) {
            ClusterView view =
                    probe.view(ClusterProbe.MAX_LAG, globals().timeout(Globals.REQUEST_TIMEOUT));
            List<NodeView> nodes =
                    all ? view.members() : List.of(SnapshotNodeSelector.orLeader(view, node));
            if (nodes.isEmpty()) {
                throw new Failure(ErrorCode.NO_QUORUM, view.reasons().get(0).message());
            }
            if (dryRun) {
                plan(nodes);
                return 0;
            }
            Listing<SnapshotRow> listing = globals().output().listing(SnapshotRow.SHAPE);
            if (all) {
                takeAll(probe, view, listing);
            } else {
                listing.add(List.of(take(probe, nodes.get(0))));
                listing.end();
            }
            return 0;
        }
    }

    private void plan(List<NodeView> nodes) {
        Listing<PlannedSnapshot> listing = globals().output().listing(PlannedSnapshot.SHAPE);
        listing.add(nodes.stream().map(PlannedSnapshot::of).toList());
        listing.end();
    }

    private SnapshotRow take(ClusterProbe probe, NodeView from) {
        RemoteSnapshots snapshots =
                new RemoteSnapshots(probe, from.name(), timeouts.begin(globals()));
        try (ProgressReporter progress = globals().progress()) {
            SnapshotInfo taken = snapshots.take(SnapshotNodeSelector.applied(from), progress);
            return SnapshotRow.of(from.name(), taken);
        }
    }

    private void takeAll(ClusterProbe probe, ClusterView view, Listing<SnapshotRow> listing) {
        List<String> done = new ArrayList<>();
        List<String> failed = new ArrayList<>();
        Failure first = null;
        for (NodeView member : view.members()) {
            try {
                listing.add(List.of(take(probe, SnapshotNodeSelector.named(view, member.name()))));
                done.add(member.name());
            } catch (Failure e) {
                first = first == null ? e : first;
                failed.add(member.name() + ": " + e.getMessage());
            }
        }
        if (first == null) {
            listing.end();
        } else if (done.isEmpty()) {
            throw first;
        } else {
            listing.end();
            throw new Failure(
                    ErrorCode.PARTLY_DONE,
                    "taken by " + String.join(", ", done) + ", not by " + String.join("; ", failed)
                            + "; run it again to go on");
        }
    }
}
