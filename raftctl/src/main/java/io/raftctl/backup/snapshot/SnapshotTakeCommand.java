package io.raftctl.backup.snapshot;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.GeneralSteps;
import io.raftctl.cli.Job;
import io.raftctl.cli.NodeArgument;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Listing;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.storage.remote.RemoteSnapshots;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.text.NameColumn;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** {@code raftctl snapshot take}: triggers a snapshot on one node or on every cluster member. */
final class SnapshotTakeCommand extends Verb {
    private final NodeArgument node = new NodeArgument(syntax, "the leader");
    private final Flag all = syntax.flag("--all", "take a snapshot on each member in turn");
    private final Flag dryRun = SharedOptions.dryRun(syntax);
    private final Value<Duration> stallTimeout = SharedOptions.transferStall(syntax);
    private boolean anyNew;

    SnapshotTakeCommand() {
        super(Effect.ADJUSTS_CLUSTER, """
                Take a snapshot on a node now
                The FILE column shows a path on the node. The node replaces that file when it takes
                its next snapshot. To keep a copy, use 'raftctl snapshot save'.
                Waits until the node has a snapshot of all entries that it has applied.
                A node that already has such a snapshot does not take another.
                Exit code 11: with --all, only some of the nodes took a snapshot.
                $ raftctl snapshot take
                $ raftctl snapshot take n2
                $ raftctl snapshot take --all -o jsonl
                $ raftctl snapshot take --all --dry-run
                """);
    }

    @Override
    protected void run() {
        String typed = node.typed();
        if (typed != null && (typed.endsWith(".snap") || typed.contains("/"))) {
            throw Failure.usage("'" + typed + "' is a file, but 'snapshot take' expects a node")
                    .withNext(Step.note("to write a backup:").command("snapshot", "save", typed));
        }
        String name = node.name();
        if (all.isSet()) {
            node.checkAbsent("--all");
        }
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            ClusterView view = probe.view(Inquiry.STATUS);
            List<NodeView> nodes = all.isSet()
                    ? view.members()
                    : List.of(SnapshotNodeSelector.orLeader(view, name));
            if (nodes.isEmpty()) {
                throw new Failure(
                                ErrorCode.NO_QUORUM,
                                Assessment.of(view).reasonTexts().getFirst())
                        .withNext(Step.run("doctor"));
            }
            if (dryRun.isSet()) {
                plan(nodes);
                return;
            }
            Listing<TakenSnapshot> listing = globals().output().listing(TakenSnapshot.SHAPE);
            if (all.isSet()) {
                listing.reserve("NODE", NameColumn.of(nodes.stream().map(NodeView::name)));
                takeAll(probe, view, listing);
            } else {
                take(probe, nodes.getFirst(), listing);
                end(listing);
            }
        }
    }

    private void plan(List<NodeView> nodes) {
        Listing<PlannedSnapshot> listing = globals().output().listing(PlannedSnapshot.SHAPE);
        List<PlannedSnapshot> rows = nodes.stream().map(PlannedSnapshot::of).toList();
        listing.add(rows);
        listing.end(json -> json.change(true, rows.stream().anyMatch(PlannedSnapshot::wouldTake)));
    }

    private void take(ClusterProbe probe, NodeView from, Listing<TakenSnapshot> listing) {
        if (from.isBeyondRepair()) {
            throw new Failure(
                            ErrorCode.FAILED,
                            from.name() + " cannot store a snapshot: "
                                    + Objects.requireNonNull(from.status()).getLostFiles())
                    .withNext(Step.run("doctor"));
        }
        RemoteSnapshots snapshots =
                new RemoteSnapshots(probe, from.name(), Job.begin(globals(), stallTimeout.get()));
        SnapshotInfo info;
        info = snapshots.take(SnapshotNodeSelector.applied(from));
        globals().invocation().changed();
        boolean isNew = PlannedSnapshot.of(from).wouldTake();
        anyNew |= isNew;
        listing.add(List.of(
                new TakenSnapshot(SnapshotRow.of(from.name(), info, snapshots.file()), isNew)));
    }

    private void end(Listing<TakenSnapshot> listing) {
        listing.end(json -> json.change(false, anyNew));
        globals()
                .hint(Step.note("A node replaces this file when it takes its next snapshot."
                                + " To keep a copy:")
                        .command("snapshot", "save", "backup.snap"));
    }

    private void takeAll(ClusterProbe probe, ClusterView view, Listing<TakenSnapshot> listing) {
        List<String> done = new ArrayList<>();
        List<String> failed = new ArrayList<>();
        Failure first = null;
        for (NodeView member : view.members()) {
            try {
                take(probe, SnapshotNodeSelector.named(view, member.name()), listing);
                done.add(member.name());
            } catch (Failure e) {
                first = first == null ? e : first;
                failed.add(String.valueOf(e.getMessage()));
            }
        }
        if (first == null) {
            end(listing);
        } else if (done.isEmpty()) {
            throw first;
        } else {
            end(listing);
            throw new Failure(
                            ErrorCode.PARTLY_DONE, "only " + Phrases.and(done) + " took a snapshot")
                    .withDetails(failed)
                    .withNext(Step.run("doctor"))
                    .then(GeneralSteps.RUN_AGAIN);
        }
    }
}
