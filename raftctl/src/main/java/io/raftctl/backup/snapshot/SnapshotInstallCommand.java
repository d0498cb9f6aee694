package io.raftctl.backup.snapshot;

import io.raftctl.backup.snapshot.SnapshotInstall.Outcome;
import io.raftctl.backup.snapshot.SnapshotInstall.Result;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Job;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Document;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.storage.files.RewindableFile;
import io.raftctl.storage.files.SnapshotFile;
import io.raftctl.storage.past.SnapshotArgument;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl snapshot install}: makes the leader send its newest snapshot to a member, and
 * waits until the member has caught up to that snapshot or, with {@code --force}, has installed it.
 * With {@code --from}, a {@link FileInstall} does the work.
 */
final class SnapshotInstallCommand extends Verb {
    private final Value<String> name =
            syntax.text("ID", "id or address of the node").required();
    private final Option<Path> from = syntax.path("--from FILE", """
            snapshot file to install, DIR/ for the newest backup in a directory, or - for stdin
            """);
    private final Flag force =
            syntax.flag("--force", "install a snapshot even if the node does not need one");
    private final Flag dryRun = SharedOptions.dryRun(syntax);
    private final Value<Duration> stallTimeout = SharedOptions.transferStall(syntax);

    SnapshotInstallCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Install the leader's snapshot, or a file, on a node
                Waits until the node has all entries that the snapshot covers. Prints 'unchanged' if
                it has them already. A leader that has no snapshot takes one first.
                With --force, the node replaces its state with a new snapshot, even if it is not
                behind. Use this to repair a node whose data has diverged. The node keeps its log
                and its vote, but its clients wait until the snapshot has arrived.
                With --from, raftctl uploads a backup of this cluster, and the leader sends only the
                log entries that are newer than the backup. The leader must still have those
                entries, and must first confirm that the file is usable.
                The node may be a member that is behind, or a new node, which installs the
                file when it is added. If the member is down, the command waits for it.
                To replace the keys of the whole cluster, use 'raftctl snapshot restore'.
                Exit code 6: the file is too old, or is not from this cluster.
                Exit code 9: the file is damaged.
                $ raftctl snapshot install n4 --from seed.snap
                $ raftctl snapshot install n3 --force
                $ raftctl snapshot install n3 -o json
                """);
    }

    @Override
    protected void run() {
        if (name.get().endsWith(".snap") && new File(name.get()).isFile()) {
            throw notABackup();
        }
        if (from.get() != null) {
            installFile(from.get());
            return;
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
                                        : "; --force installs a snapshot anyway"));
            }
        }
    }

    private void installFile(Path path) {
        if (force.isSet()) {
            throw Failure.usage("--force cannot be used with --from, because a node"
                            + " cannot be rolled back to an older snapshot")
                    .withNext("omit one of them");
        }
        try (RewindableFile opened = SnapshotArgument.resolved(globals(), path).open(globals());
                ClusterProbe probe = new ClusterProbe(globals())) {
            try {
                CarriedSnapshot file = new CarriedSnapshot(opened);
                new FileInstall(globals(), probe, file, stallTimeout.get(), dryRun.isSet())
                        .run(name.get());
            } catch (IOException e) {
                throw opened.input().unreadable(SnapshotFile.KIND, e);
            }
        }
    }

    private void printPlan(ClusterProbe probe, CheckedLeader leader, NodeView member) {
        String node = member.name();
        String doubt = leader.findWithoutAsking();
        boolean sends = force.isSet() || lacksSnapshot(probe.view(Inquiry.STATUS), node);
        if (sends && leader.name().equals(node)) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            node + " is the leader, so there is nothing to install")
                    .withNext(Step.run("leader", "transfer"));
        }
        if (sends && !member.isUp()) {
            throw new Failure(ErrorCode.FAILED, node + " does not answer")
                    .withNext(Step.run("doctor"));
        }
        List<String> lines = new ArrayList<>(
                force.isSet()
                        ? List.of(
                                leader.name() + " will take a snapshot, and " + node
                                        + " will replace its state with that snapshot.",
                                "The clients of " + node
                                        + " will wait until the snapshot has arrived.")
                        : List.of(
                                sends
                                        ? leader.name() + " will send its newest snapshot, because "
                                                + node
                                                + " is missing entries that the snapshot covers."
                                        : "unchanged"));
        if (force.isSet() && doubt != null) {
            lines.add(doubt);
        }
        print(plan(lines, node, sends, leader.name(), force.isSet() ? doubt : null));
    }

    static Document plan(
            List<String> lines,
            String node,
            boolean changes,
            @Nullable String leader,
            @Nullable String warning) {
        return Document.lines(
                lines,
                json -> json.put("node", node)
                        .change(true, changes)
                        .put("leader", leader)
                        .put("warning", warning));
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
                        "'" + name.get() + "' is a file, but 'snapshot install' expects a member")
                .withNext(installOnOne(name.get()), restore(name.get()));
    }

    @Override
    protected List<Step> insteadOf(List<String> arguments) {
        return arguments.stream()
                .filter(word -> isFile(word) && !new File(word, "identity").exists())
                .findFirst()
                .map(file -> List.of(installOnOne(file), restore(file)))
                .orElse(List.of());
    }

    private static boolean isFile(String word) {
        return word.endsWith(".snap") || word.contains("/") || new File(word).exists();
    }

    private static Step installOnOne(String file) {
        return Step.note("to install it on one node:")
                .command("snapshot", "install", "ID", "--from", file);
    }

    static Step restore(String file) {
        return Step.note("to restore a backup into the whole cluster:")
                .command("snapshot", "restore", file);
    }

    static Document document(String node, Result result) {
        SnapshotInfo snapshot = result.snapshot();
        Outcome outcome = result.outcome();
        String caughtUp = node + " has all entries up to index " + snapshot.getIndex();
        String size = Phrases.size(snapshot.getBytes())
                + (result.historyBytes() == 0
                        ? ""
                        : ", plus " + Phrases.size(result.historyBytes()) + " of history");
        String line = switch (outcome) {
            case UNCHANGED -> "unchanged";
            case INSTALLED ->
                node + " has installed the snapshot at index " + snapshot.getIndex() + " (" + size
                        + ")";
            case KEPT ->
                node + " has stored the snapshot at index " + snapshot.getIndex() + " (" + size
                        + ") and will install it after joining";
            case OVERTAKEN ->
                caughtUp + "; it caught up from the log, without installing a snapshot";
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
