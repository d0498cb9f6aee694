package io.raftctl.backup.snapshot;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cli.NodeArgument;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Listing;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.storage.files.DirectoryLog;
import io.raftctl.storage.files.DirectoryLog.Scope;
import io.raftctl.storage.files.StoppedNode;
import io.raftctl.storage.past.SavedBackup;
import io.raftctl.storage.remote.RemoteSnapshots;
import io.raftctl.storage.remote.RunningLog;
import io.raftd.files.TypedPath;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.text.NameColumn;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code raftctl snapshot list}: lists the snapshots of nodes, or the backups in a directory. */
final class SnapshotListCommand extends Verb {
    /** A snapshot, and the earliest moment of its node, or null if that is unknown. */
    private record Row(SnapshotRow snapshot, @Nullable SnapshotInfo earliest) {
        static final Listing.Shape<Row> SHAPE =
                new Listing.Shape<>("snapshots", columns(), Row::json);

        private static List<Column<Row>> columns() {
            List<Column<Row>> columns = new ArrayList<>(SnapshotRow.columns(Row::snapshot, false));
            columns.add(Column.of(
                    "REACHES-BACK-TO",
                    row -> row.earliest == null
                            ? null
                            : Moment.clock(row.earliest.getWallTimeMs())));
            return columns;
        }

        private static void json(Json json, Row row) {
            SnapshotInfo earliest = row.earliest;
            SnapshotRow.json(json, row.snapshot);
            json.put(
                            "earliestIndex",
                            earliest == null ? null : (Long) Math.max(1, earliest.getIndex()))
                    .time("earliestTime", earliest == null ? null : earliest.getWallTimeMs());
        }
    }

    private final NodeArgument node =
            new NodeArgument(syntax, "all reachable nodes", ", or DIR/ for a directory of backups");
    private final Option<Path> directory = SharedOptions.dataDirectory(syntax);

    SnapshotListCommand() {
        super(Effect.READS_CLUSTER, """
                List backups or the nodes' snapshots
                Shows the newest snapshot of each running node.
                With --data-dir, it lists and verifies all snapshots of a stopped node.
                With a directory in place of ID, it lists and verifies the backups there.
                LAST-WRITE is the time of the last entry in the snapshot.
                REACHES-BACK-TO is the earliest time for 'raftctl snapshot save --at'.
                CHECKSUM (-o wide) is the file's SHA-256. Snapshots taken at the same log index are
                identical on all nodes.
                Exit code 9: a snapshot in DIR is damaged.
                $ raftctl snapshot list
                $ raftctl snapshot list backups/
                $ raftctl snapshot list --node n2 -o json
                $ raftctl snapshot list --data-dir /var/lib/raftd -o wide
                """);
    }

    @Override
    protected void run() {
        String typed = node.typed();
        if (directory.get() == null && typed != null && isBackupDirectory(typed)) {
            listBackups(globals(), TypedPath.parse(typed, "raftctl"));
        } else if (directory.get() == null) {
            listRunning(node.name());
        } else {
            node.checkAbsent("--data-dir");
            listStopped(directory.get());
        }
    }

    /** A bare name is a node, unless a directory of that name holds backups. */
    private static boolean isBackupDirectory(String typed) {
        if (typed.contains("://") || new File(typed, "identity").exists()) {
            return false;
        }
        return typed.isEmpty()
                || typed.contains("/")
                || new File(typed).isDirectory()
                        && !SavedBackup.files(Path.of(typed)).isEmpty();
    }

    /** Verifies and lists the backups in a directory, and fails if one is damaged. */
    static void listBackups(Globals globals, Path from) {
        List<SavedBackup> backups = SavedBackup.in(from, globals.progress());
        Listing<SavedBackup> listing = globals.output().listing(SavedBackup.SHAPE);
        listing.add(backups);
        listing.end();
        List<String> errors = backups.stream()
                .map(SavedBackup::error)
                .filter(Objects::nonNull)
                .toList();
        if (!errors.isEmpty()) {
            throw new Failure(
                            ErrorCode.CORRUPT,
                            from + " has " + Phrases.count(errors.size(), "damaged backup"))
                    .withDetails(errors)
                    .withNext(Step.of("for the details:").command("snapshot", "verify", "FILE"));
        }
    }

    private static @Nullable SnapshotInfo earliest(@Nullable ArchiveListed retained) {
        return retained == null || retained.getBasesCount() == 0 ? null : retained.getBases(0);
    }

    /** A node without a snapshot has no row, but it reaches back to its first entry. */
    private void sayIfNone(List<Row> rows, @Nullable String id, @Nullable SnapshotInfo earliest) {
        if (rows.isEmpty() && earliest != null) {
            globals()
                    .say(id + " has no snapshot yet; its log goes back to "
                            + Moment.clock(earliest.getWallTimeMs()));
        }
    }

    private void listRunning(@Nullable String name) {
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            ClusterView view = probe.view(Inquiry.STATUS);
            List<NodeView> nodes =
                    name == null ? view.nodes() : List.of(SnapshotNodeSelector.named(view, name));
            Listing<Row> listing = globals().output().listing(Row.SHAPE);
            listing.reserve("NODE", NameColumn.of(nodes.stream().map(NodeView::name)));
            for (NodeView each : nodes) {
                if (each.isReachable()) {
                    RemoteSnapshots snapshots = new RemoteSnapshots(
                            probe, each.name(), Job.withoutEnd(globals(), timeout));
                    SnapshotInfo earliest = earliest(new RunningLog(snapshots).retained());
                    List<Row> rows = snapshots.list().stream()
                            .map(info -> new Row(
                                    SnapshotRow.of(each.name(), info, snapshots.file()), earliest))
                            .toList();
                    listing.add(rows);
                    sayIfNone(rows, each.name(), earliest);
                } else {
                    globals().say(each.name() + " is unreachable: " + each.error());
                }
            }
            listing.end();
        }
    }

    private @Nullable SnapshotInfo earliestStopped(Path from) {
        try (DirectoryLog log = DirectoryLog.open(from, globals().progress(), Scope.ARCHIVE)) {
            return earliest(log.retained());
        }
    }

    private void listStopped(Path from) {
        StoppedNode.Contents contents = StoppedNode.check(from, globals().progress());
        SnapshotInfo earliest =
                contents.damage() == null && !contents.segments().isEmpty()
                        ? earliestStopped(from)
                        : null;
        Listing<Row> listing = globals().output().listing(Row.SHAPE);
        List<Row> rows = contents.snapshots().stream()
                .map(entry -> new Row(SnapshotRow.of(contents.node(), entry), earliest))
                .toList();
        listing.add(rows);
        sayIfNone(rows, contents.node(), earliest);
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
                    .withNext(Step.run("log", "rebuild", "--data-dir", from));
        }
    }
}
