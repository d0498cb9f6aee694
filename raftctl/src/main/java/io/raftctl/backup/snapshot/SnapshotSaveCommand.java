package io.raftctl.backup.snapshot;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cli.Option;
import io.raftctl.cli.OutputFiles;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.config.NodeFile;
import io.raftctl.cli.output.Document;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.storage.files.Gzip;
import io.raftctl.storage.files.InputFile;
import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftctl.storage.remote.ClusterLog;
import io.raftd.files.TypedPath;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.BackupMade;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Step;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * {@code raftctl snapshot save}: downloads a current snapshot, verifies it, and saves it as a
 * backup file.
 */
final class SnapshotSaveCommand extends Verb {
    private static final Request BACKUP_MADE =
            Request.newBuilder().setBackupMade(BackupMade.getDefaultInstance()).build();

    private final Option<Path> destination = syntax.option(
            "FILE",
            Path.class,
            this::parseDestination,
            "file to write, DIR/ for a directory, or - for stdout");
    private final Option<Long> keep =
            syntax.number("--keep N", "keep only the newest N good backups in the directory");
    private final Flag compressFlag =
            syntax.flag("--compress", "compress with gzip (automatic if FILE ends in .gz)");
    private final Option<Path> config = SharedOptions.config(syntax, """
            read addresses, certificate and backup settings from a node's configuration
            """);
    private final Option<String> node = SharedOptions.node(syntax, """
            read only from this node. By default, raftctl uses an up-to-date follower or else the
            leader, and tries another node if the first fails or stalls
            """);
    private final Flag stale = syntax.flag("--stale", """
            do not wait for a quorum; the backup may be missing the latest writes
            """);
    private final Option<Path> dataDirectory = SharedOptions.dataDirectory(syntax, """
            make the backup from a stopped node's data directory, by replaying its whole log
            """);
    private final Moment moment = new Moment(syntax);
    private final Flag overwrite = syntax.flag("--overwrite", """
            replace FILE if it exists; if FILE is a backup of another cluster, it is kept as
            FILE.ID, where ID is the first 8 characters of that cluster's id
            """);
    private final Flag dryRun = SharedOptions.dryRun(syntax, """
            with DIR/: show which old backups would be deleted, and save nothing
            """);
    private final Value<Duration> stallTimeout = SharedOptions.transferStall(syntax);
    private boolean toDirectory;
    private boolean compress;

    SnapshotSaveCommand() {
        super(Effect.ADJUSTS_CLUSTER, """
                Save all keys to a file
                The file has every write that was committed before this command started.
                The file appears only when it is complete, verified and on disk.
                Only its owner can read it (mode 0600).
                If FILE is -, the snapshot goes to stdout. A failure can leave that output
                incomplete, so check the exit code.
                If FILE ends with / or is a directory, the command creates a file in that directory,
                with the current time in its name. The nodes record the time of the backup, so that
                raftctl health can report an overdue backup. With --keep, older backups are deleted
                once the new one is verified.
                With --before or --at, the file has the keys as they were at an earlier time.
                To rebuild them, raftctl replays a node's log, which needs the admin role and about
                as much memory as the node uses. 'raftctl snapshot list' shows the earliest time
                that each node can provide.
                Exit code 6: there is not enough memory for the replay, or a clock was changed and
                the time matches several places in the log.
                Exit code 7: no node's log goes back far enough for --before or --at, or the index
                is not committed yet.
                Exit code 11: the file was saved, but another step failed. For example, with
                --stale, the node's unapplied writes could not be replayed into the backup.
                $ raftctl snapshot save backup.snap
                $ raftctl snapshot save backup.snap --overwrite -q
                $ raftctl snapshot save backups/ --keep 7 --compress
                $ raftctl snapshot save --config /etc/raftd/raftd.toml
                $ raftctl snapshot save - --compress | ssh vault "cat >backup.snap.gz"
                $ raftctl snapshot save backup.snap --node n3 --stale -o json
                $ raftctl snapshot save backup.snap --data-dir /var/lib/raftd
                $ raftctl snapshot save before.snap --before 8214
                $ raftctl snapshot save before.snap --at -15m
                """);
    }

    private Path parseDestination(String text) {
        toDirectory = text.endsWith("/");
        return TypedPath.parse(text, "raftctl");
    }

    private void applyConfig(Path path) {
        NodeFile settings = new NodeFile(path);
        globals().connection().useNodeFile(settings, path);
        if (destination.get() == null) {
            destination.set(settings.backupDirectory());
            toDirectory = true;
            keep.inherit(settings.backupsToKeep());
            compress = settings.compressesBackups();
        }
    }

    /** Checks the options, and returns the file or directory to write to. */
    private Path checkedDestination() {
        if (config.get() != null) {
            applyConfig(config.get());
        }
        if (destination.get() == null) {
            throw Failure.usage("FILE is missing")
                    .withNext(Step.run("snapshot", "save", "backup.snap"));
        }
        toDirectory |=
                !InputFile.isStream(destination.get()) && Files.isDirectory(destination.get());
        compress |= compressFlag.isSet()
                || !toDirectory && destination.get().toString().endsWith(Gzip.ENDING);
        if (keep.get() != null) {
            if (keep.get() < 1) {
                throw Failure.usage("--keep " + keep.get()
                                + " is invalid: at least one backup must be kept")
                        .withNext("--keep 7");
            }
            if (!toDirectory) {
                throw Failure.usage("--keep needs a directory, but " + destination.get()
                                + " is not one")
                        .withNext(Step.run("snapshot", "save", "backups/", "--keep", keep.get()));
            }
        }
        if (toDirectory && (stale.isSet() || dataDirectory.get() != null || moment.isPast())) {
            throw Failure.usage(
                            "cannot save to a directory with --stale, --data-dir, --before or --at")
                    .withNext("specify a file, such as backup.snap");
        }
        if (dryRun.isSet() && !toDirectory) {
            throw Failure.usage(
                            "--dry-run needs a directory, but " + destination.get() + " is not one")
                    .withNext("omit --dry-run; saving to a file deletes nothing");
        }
        if (dataDirectory.get() != null && node.get() != null) {
            throw Failure.usage("--data-dir cannot be used with node '" + node.get() + "'")
                    .withNext("omit one of them");
        }
        return destination.get();
    }

    @Override
    protected void run() {
        moment.check();
        Path file = checkedDestination();
        Path target = toDirectory
                ? file
                : InputFile.isStream(file) ? null : OutputFiles.target(file, overwrite.isSet());
        if (target == null && globals().console().isTerminal("STDOUT")) {
            throw Failure.usage("cannot write a snapshot to a terminal")
                    .withNext(Step.run("snapshot", "save", "backup.snap"));
        }
        PastBackup past = new PastBackup(globals(), moment, file, target, compress);
        if (dataDirectory.get() != null) {
            past.fromStopped(dataDirectory.get());
            return;
        }
        Job job = Job.begin(globals(), stallTimeout.get());
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            ClusterView view = view(probe, job);
            List<NodeView> sources = stale.isSet()
                    ? SnapshotNodeSelector.furthestFirst(view, node.get())
                    : SnapshotNodeSelector.followersFirst(view, node.get());
            List<String> names = sources.stream().map(NodeView::name).distinct().toList();
            ToLongFunction<String> minIndex = name -> stale.isSet()
                    ? SnapshotNodeSelector.applied(SnapshotNodeSelector.named(view, name))
                    : SnapshotNodeSelector.commit(view);
            if (moment.isPast()) {
                moment.setNow(globals(), ClusterLog.nowMs(view));
                past.fromRunning(probe, names, minIndex.applyAsLong(names.getFirst()), job);
                return;
            }
            if (dryRun.isSet()) {
                printPlan(new BackupDirectory(
                        file, Objects.requireNonNull(view.clusterId()), compress));
                return;
            }
            if (stale.isSet() && past.fromStranded(probe, view, sources, job)) {
                return;
            }
            CurrentBackup backup = new CurrentBackup(globals(), probe, job, compress);
            if (toDirectory) {
                backUp(file, to -> backup.save(names, minIndex, to).contents(), view, probe);
                return;
            }
            CurrentBackup.Saved saved = backup.save(names, minIndex, target);
            LeftOut leftOut = stale.isSet() ? leftOut(view, saved) : LeftOut.NONE;
            leftOut.warn(globals());
            SnapshotDocument document = new SnapshotDocument(file.toString(), saved.contents());
            if (target == null) {
                globals().say("Saved to stdout: " + document.summary());
            } else {
                globals().invocation().changed();
                print(
                        "Saved " + file + ": " + document.summary(),
                        leftOut.json(document).andThen(json -> json.change(false, true)));
            }
            if (view.leaderNode() == null) {
                leftOut.checkNone();
            }
        }
    }

    private void printPlan(BackupDirectory directory) {
        Path file = directory.fileAt(Instant.now());
        List<String> surplus = keep.get() == null
                ? List.of()
                : directory.surplus(file, keep.get(), globals().progress(), globals()::say).stream()
                        .map(Path::toString)
                        .toList();
        List<String> lines = new ArrayList<>(List.of("Would save " + file));
        surplus.forEach(old -> lines.add("Would delete " + old));
        print(Document.lines(
                lines,
                json -> json.put("file", file.toString())
                        .change(true, true)
                        .strings("deleted", surplus)));
    }

    private ClusterView view(ClusterProbe probe, Job job) {
        if (stale.isSet()) {
            return probe.view(Inquiry.STATUS);
        }
        try {
            return SnapshotNodeSelector.confirmed(probe, job);
        } catch (Failure e) {
            boolean noQuorum = e.code() == ErrorCode.NO_LEADER || e.code() == ErrorCode.NO_QUORUM;
            if (!noQuorum) {
                throw e;
            }
            throw e.then(Step.note("to save one node's data, specify a file and add --stale"));
        }
    }

    /** Returns the entries that the reachable nodes had stored beyond a backup without a quorum. */
    private static LeftOut leftOut(ClusterView view, CurrentBackup.Saved saved) {
        long index = saved.contents().index();
        long last = view.members().stream()
                .flatMap(member -> Stream.ofNullable(member.status()))
                .mapToLong(Status::getLastIndex)
                .reduce(index, Math::max);
        return new LeftOut(saved.node(), index, last - index);
    }

    /**
     * Adds a backup to a directory, tells the nodes that a backup was made, and deletes the oldest
     * backups.
     */
    private void backUp(
            Path path, Function<Path, Contents> save, ClusterView view, ClusterProbe probe) {
        BackupDirectory directory =
                new BackupDirectory(path, Objects.requireNonNull(view.clusterId()), compress);
        Path file = directory.prepare(Instant.now());
        SnapshotDocument document = new SnapshotDocument(file.toString(), save.apply(file));
        globals().invocation().changed();
        if (probe.client().askAll(BACKUP_MADE, Globals.REQUEST_TIMEOUT).stream()
                .noneMatch(reply -> reply.outcome().ok())) {
            globals()
                    .say("No node has recorded this backup, so 'raftctl health'"
                            + " does not count it");
        }
        List<Path> deleted = keep.get() == null
                ? List.of()
                : directory.prune(file, keep.get(), globals().progress(), globals()::say);
        deleted.forEach(old -> globals().say("Deleted " + old));
        print("Saved " + file + ": " + document.summary(), json -> {
            document.json(json);
            json.change(false, true)
                    .strings("deleted", deleted.stream().map(Path::toString).toList());
        });
    }
}
