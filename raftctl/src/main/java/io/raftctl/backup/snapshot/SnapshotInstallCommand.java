package io.raftctl.backup.snapshot;

import io.raftctl.backup.snapshot.SnapshotInstall.Outcome;
import io.raftctl.backup.snapshot.SnapshotInstall.Result;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Job;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Document;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code raftctl snapshot install}: makes the leader send its newest snapshot to a member, and
 * waits until the member has caught up to that snapshot or, with {@code --force}, has installed it.
 */
final class SnapshotInstallCommand extends Verb {
    private final Value<String> name =
            syntax.text("ID", "id or address of the member").required();
    private final Flag force =
            syntax.flag("--force", "install a snapshot even if the node needs none");
    private final Flag dryRun = SharedOptions.dryRun(syntax);
    private final Value<Duration> stallTimeout = SharedOptions.transferStall(syntax);

    SnapshotInstallCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Send the leader's snapshot to a node
                Waits until the node has all entries that the snapshot covers. Prints 'unchanged' if
                it has them already. A leader that has no snapshot takes one first.
                With --force, the node replaces its state with a new snapshot, whatever its
                lag. That cures a node whose data differs from the others'. It keeps its log and its
                vote, but its clients wait until the snapshot has arrived.
                To put a backup file into a cluster, use 'raftctl snapshot restore'.
                $ raftctl snapshot install n3 --force
                $ raftctl snapshot install n3 -o json
                """);
    }

    @Override
    protected void run() {
        if (name.get().endsWith(".snap") && new File(name.get()).isFile()) {
            throw notABackup();
        }
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            ClusterView view = probe.view(Inquiry.STATUS);
            NodeView member = view.member(name.get());
            if (member == null && isFile(name.get())) {
                throw notABackup();
            }
            if (member == null) {
                throw new Failure(ErrorCode.NOT_FOUND, "no member '" + name.get() + "'")
                        .withNext(Step.run("member", "list"));
            }
            CheckedLeader leader = new CheckedLeader(globals(), probe, member.name());
            if (dryRun.isSet()) {
                printPlan(probe, leader, member);
                return;
            }
            if (force.isSet()) {
                leader.find();
            }
            SnapshotInstall install = new SnapshotInstall(
                    globals(), probe, member, Job.begin(globals(), stallTimeout.get()));
            Result result = force.isSet() ? install.force(leader) : install.catchUp();
            print(document(member.name(), result));
            if (result.outcome() == Outcome.UNCHANGED && !globals().format().isJson()) {
                globals()
                        .say(member.name() + " already has all entries up to index "
                                + result.snapshot().getIndex()
                                + (member.equals(view.leaderNode())
                                        ? ""
                                        : "; --force installs a snapshot all the same"));
            }
        }
    }

    private void printPlan(ClusterProbe probe, CheckedLeader leader, NodeView member) {
        String node = member.name();
        String doubt = leader.findWithoutAsking();
        boolean sends = force.isSet() || lacksSnapshot(probe.view(Inquiry.STATUS), node);
        if (sends && leader.name().equals(node)) {
            throw new Failure(ErrorCode.REFUSED, node + " leads, so no node can send it a snapshot")
                    .withNext(Step.run("leader", "transfer"));
        }
        if (sends && !member.isUp()) {
            throw new Failure(ErrorCode.FAILED, node + " does not answer")
                    .withNext(Step.run("doctor"));
        }
        List<String> lines = new ArrayList<>(
                force.isSet()
                        ? List.of(
                                leader.name() + " takes a snapshot, and " + node
                                        + " replaces its state with it.",
                                "The clients of " + node + " wait until it has arrived.")
                        : List.of(
                                sends
                                        ? leader.name() + " sends its newest snapshot, because "
                                                + node + " lacks entries of it."
                                        : "unchanged"));
        if (force.isSet() && doubt != null) {
            lines.add(doubt);
        }
        print(Document.lines(
                lines,
                json -> json.put("node", node)
                        .change(true, sends)
                        .put("leader", leader.name())
                        .put("warning", force.isSet() ? doubt : null)));
    }

    /** A leader without a snapshot would take one of all that it has applied. */
    private static boolean lacksSnapshot(ClusterView view, String name) {
        NodeView leader = view.leaderNode();
        NodeView member = view.member(name);
        Status status = leader == null ? null : leader.status();
        if (status == null || member == null) {
            return true;
        }
        long index = status.getSnapshotIndex() > 0
                ? status.getSnapshotIndex()
                : status.getAppliedIndex();
        return !member.equals(leader)
                && (member.progress() == null || member.progress().matchIndex() < index);
    }

    private Failure notABackup() {
        return new Failure(
                        ErrorCode.NOT_FOUND,
                        "'" + name.get() + "' is a file, but 'snapshot install' takes a member")
                .withNext(restore(name.get()));
    }

    @Override
    protected List<Step> insteadOf(List<String> arguments) {
        return arguments.stream()
                .filter(word -> isFile(word) && !new File(word, "identity").exists())
                .findFirst()
                .map(file -> List.of(
                        Step.note(
                                "a node takes a snapshot only from the leader, never from a file"),
                        restore(file)))
                .orElse(List.of());
    }

    private static boolean isFile(String word) {
        return word.endsWith(".snap") || word.contains("/") || new File(word).exists();
    }

    private static Step restore(String file) {
        return Step.note("to restore a backup into the whole cluster:")
                .command("snapshot", "restore", file);
    }

    private static Document document(String node, Result result) {
        SnapshotInfo snapshot = result.snapshot();
        Outcome outcome = result.outcome();
        String caughtUp = node + " has all entries up to index " + snapshot.getIndex();
        String line = switch (outcome) {
            case UNCHANGED -> "unchanged";
            case INSTALLED ->
                node + " has installed the snapshot at index " + snapshot.getIndex() + " ("
                        + Phrases.size(snapshot.getBytes()) + ")";
            case OVERTAKEN -> caughtUp + ", from the log; it has installed no snapshot";
            case CAUGHT_UP -> caughtUp;
        };
        return Document.line(
                line,
                json -> json.put("node", node)
                        .change(false, outcome != Outcome.UNCHANGED)
                        .put(
                                "installed",
                                outcome == Outcome.CAUGHT_UP
                                        ? null
                                        : (Boolean) (outcome == Outcome.INSTALLED))
                        .put("index", snapshot.getIndex())
                        .put("term", snapshot.getTerm())
                        .put("fileBytes", snapshot.getBytes())
                        .put("checksum", snapshot.getDigest()));
    }
}
