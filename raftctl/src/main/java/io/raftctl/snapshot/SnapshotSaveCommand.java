package io.raftctl.snapshot;

import io.raftctl.backup.SnapshotTimeouts;
import io.raftctl.backup.TransferDeadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.OutputFiles;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.config.NodeFile;
import io.raftctl.cluster.ClusterLog;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.offline.InputFile;
import io.raftctl.offline.SnapshotFile.Contents;
import io.raftctl.output.Document;
import io.raftctl.view.ClusterView;
import io.raftctl.view.NodeView;
import io.raftd.files.TypedPath;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.BackupMade;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl snapshot save}: downloads a current snapshot, verifies it, and saves it as a
 * backup file.
 */
final class SnapshotSaveCommand extends Verb implements Callable<Integer> {
    private static final Request BACKUP_MADE =
            Request.newBuilder().setBackupMade(BackupMade.getDefaultInstance()).build();

    private @Nullable Path destination;
    private boolean toDirectory;
    private @Nullable Long keep;
    private @Nullable Path config;

    private @Nullable String node;
    private boolean stale;
    private @Nullable Path dataDirectory;
    private boolean overwrite;
    private boolean dryRun;

    private final Moment moment = new Moment();
    private final SnapshotTimeouts timeouts = new SnapshotTimeouts();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Save all keys to a file",
                "The file has every write that was committed before this command started.",
                "The file appears only when it is complete, verified and on disk.",
                "Only its owner can read it (mode 0600).",
                "If FILE is -, the snapshot goes to stdout. A failure can leave that"
                        + " output incomplete, so check the exit code.",
                "If FILE ends with / or is a directory, it holds backups. The command creates a"
                        + " file there, with the current time in its name. The nodes record the"
                        + " time of the backup, so that raftctl health can report an overdue"
                        + " backup. With --keep, older backups are deleted once the new one is"
                        + " verified.",
                "With --before or --at, the file has the keys of an earlier moment. raftctl"
                        + " replays the log of a node for this, which needs the role admin and"
                        + " about as much memory as the node. 'raftctl snapshot list' shows how"
                        + " far back the nodes reach.",
                "Exit code 6: the replay lacks memory, or a clock was changed and the time has"
                        + " several places in the log.",
                "Exit code 7: that moment is out of reach.",
                "Exit code 11: the file is saved, but a step has failed. With --stale, that can"
                        + " be the replay of the writes that the node has not applied.");
        syntax.optionalParameter("FILE")
                .about("file to write, DIR/ for a directory, or - for stdout")
                .takes(Path.class, this::parseDestination, value -> destination = value);
        syntax.option("--keep")
                .label("N")
                .about("keep only the newest N good backups in the directory")
                .takes(Long.class, value -> keep = value);
        SharedOptions.config(syntax)
                .about("read addresses, certificate and backup settings from a node's"
                        + " configuration")
                .takes(Path.class, value -> config = value);
        SharedOptions.node(syntax)
                .about("read only from this node (default: an up-to-date follower, else the"
                        + " leader, and the next node if one fails or stalls)")
                .takes(String.class, value -> node = value);
        syntax.option("--stale")
                .about("do not ask a quorum; the file lacks the writes that only other nodes have")
                .flag(on -> stale = on);
        SharedOptions.dataDirectory(syntax)
                .about("save the whole log of the stopped node with this data directory")
                .takes(Path.class, value -> dataDirectory = value);
        moment.describe(syntax);
        syntax.option("--overwrite")
                .about("replace FILE if it exists, but keep another cluster's as FILE.ID")
                .flag(on -> overwrite = on);
        SharedOptions.dryRun(syntax)
                .about("with DIR/: show which old backups would be deleted, and save nothing")
                .flag(on -> dryRun = on);
        timeouts.describe(syntax);
        syntax.examples(
                "raftctl snapshot save backup.snap",
                "raftctl snapshot save backup.snap --overwrite -q",
                "raftctl snapshot save backups/ --keep 7",
                "raftctl snapshot save --config /etc/raftd/raftd.toml",
                "raftctl snapshot save - | gzip >backup.snap.gz",
                "raftctl snapshot save backup.snap --node n3 --stale -o json",
                "raftctl snapshot save backup.snap --data-dir /var/lib/raftd",
                "raftctl snapshot save before.snap --before 8214",
                "raftctl snapshot save before.snap --at -15m");
    }

    private Path parseDestination(String text) {
        toDirectory = text.endsWith("/");
        return TypedPath.parse(text, "raftctl");
    }

    private void applyConfig(Path path) {
        NodeFile settings = new NodeFile(path);
        globals().connection().useNodeFile(settings, path);
        if (destination == null) {
            destination = settings.backupDirectory();
            toDirectory = true;
            keep = keep == null ? settings.backupsToKeep() : keep;
        }
    }

    /** Checks the options, and returns the file or directory to write to. */
    private Path checkedDestination() {
        if (config != null) {
            applyConfig(config);
        }
        if (destination == null) {
            throw Failure.usage("FILE is missing")
                    .withNext(Step.run("snapshot", "save", "backup.snap"));
        }
        toDirectory |= !InputFile.isStream(destination) && Files.isDirectory(destination);
        if (keep != null) {
            if (keep < 1) {
                throw Failure.usage("--keep " + keep + " would keep no backup")
                        .withNext("--keep 7");
            }
            if (!toDirectory) {
                throw Failure.usage("--keep needs a directory, but " + destination + " is not one")
                        .withNext(Step.run("snapshot", "save", "backups/", "--keep", keep));
            }
        }
        if (toDirectory && (stale || dataDirectory != null || moment.isPast())) {
            throw Failure.usage("a directory of backups takes only current ones")
                    .withNext("name a file, such as backup.snap");
        }
        if (dryRun && !toDirectory) {
            throw Failure.usage("--dry-run needs a directory, but " + destination + " is not one")
                    .withNext("omit --dry-run; saving to a file deletes nothing");
        }
        if (dataDirectory != null && node != null) {
            throw Failure.usage("--data-dir cannot be used with node '" + node + "'")
                    .withNext("omit one of them");
        }
        return destination;
    }

    @Override
    public Integer call() {
        moment.check();
        Path file = checkedDestination();
        Path target = toDirectory
                ? file
                : InputFile.isStream(file) ? null : OutputFiles.target(file, overwrite);
        if (target == null && globals().console().isTerminal("STDOUT")) {
            throw Failure.usage("cannot write a snapshot to a terminal")
                    .withNext(Step.run("snapshot", "save", "backup.snap"));
        }
        PastBackup past = new PastBackup(globals(), moment, file, target);
        if (dataDirectory != null) {
            past.fromStopped(dataDirectory);
            return 0;
        }
        TransferDeadline deadline = timeouts.begin(globals());
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            ClusterView view = view(probe, deadline);
            List<NodeView> sources = stale
                    ? SnapshotNodeSelector.furthestFirst(view, node)
                    : SnapshotNodeSelector.followersFirst(view, node);
            List<String> names = sources.stream().map(NodeView::name).distinct().toList();
            ToLongFunction<String> minIndex = name -> stale
                    ? SnapshotNodeSelector.applied(SnapshotNodeSelector.named(view, name))
                    : SnapshotNodeSelector.commit(view);
            if (moment.isPast()) {
                moment.setNow(globals(), ClusterLog.nowMs(view));
                past.fromRunning(probe, names, minIndex.applyAsLong(names.getFirst()), deadline);
                return 0;
            }
            if (dryRun) {
                printPlan(new BackupDirectory(file, Objects.requireNonNull(view.clusterId())));
                return 0;
            }
            if (stale && past.fromStranded(probe, view, sources, deadline)) {
                return 0;
            }
            CurrentBackup backup = new CurrentBackup(globals(), probe, deadline);
            if (toDirectory) {
                backUp(file, to -> backup.save(names, minIndex, to).contents(), view, probe);
                return 0;
            }
            CurrentBackup.Saved saved = backup.save(names, minIndex, target);
            LeftOut leftOut = stale ? leftOut(view, saved) : LeftOut.NONE;
            leftOut.warn(globals());
            SnapshotDocument document = new SnapshotDocument(file.toString(), saved.contents());
            if (target == null) {
                globals().say("Saved to stdout: " + document.summary());
            } else {
                globals().invocation().changed();
                globals()
                        .output()
                        .print(
                                "Saved " + file + ": " + document.summary(),
                                leftOut.json(document).andThen(json -> json.change(false, true)));
            }
            if (view.leaderNode() == null) {
                leftOut.checkNone();
            }
            return 0;
        }
    }

    private void printPlan(BackupDirectory directory) {
        Path file = directory.fileAt(Instant.now());
        List<String> surplus = keep == null
                ? List.of()
                : directory
                        .surplus(file, keep, globals().delayedProgress(), globals()::say)
                        .stream()
                        .map(Path::toString)
                        .toList();
        List<String> lines = new ArrayList<>(List.of("Would save " + file));
        surplus.forEach(old -> lines.add("Would delete " + old));
        globals()
                .output()
                .print(Document.lines(
                        lines,
                        json -> json.put("file", file.toString())
                                .change(true, true)
                                .strings("deleted", surplus)));
    }

    private ClusterView view(ClusterProbe probe, TransferDeadline deadline) {
        if (stale) {
            return probe.view(Inquiry.STATUS);
        }
        try {
            return SnapshotNodeSelector.confirmed(probe, deadline);
        } catch (Failure e) {
            boolean noQuorum = e.code() == ErrorCode.NO_LEADER || e.code() == ErrorCode.NO_QUORUM;
            if (!noQuorum) {
                throw e;
            }
            throw e.then(Step.note("to save what one node has, name a file and add --stale"));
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
                new BackupDirectory(path, Objects.requireNonNull(view.clusterId()));
        Path file = directory.prepare(Instant.now());
        SnapshotDocument document = new SnapshotDocument(file.toString(), save.apply(file));
        globals().invocation().changed();
        if (probe.client().askAll(BACKUP_MADE, Globals.REQUEST_TIMEOUT).stream()
                .noneMatch(reply -> reply.outcome().ok())) {
            globals()
                    .say("No node has recorded this backup, so 'raftctl health'"
                            + " does not count it");
        }
        List<Path> deleted = keep == null
                ? List.of()
                : directory.prune(file, keep, globals().delayedProgress(), globals()::say);
        deleted.forEach(old -> globals().say("Deleted " + old));
        globals().output().print("Saved " + file + ": " + document.summary(), json -> {
            document.json(json);
            json.change(false, true)
                    .strings("deleted", deleted.stream().map(Path::toString).toList());
        });
    }
}
