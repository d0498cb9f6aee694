package io.raftctl.snapshot;

import io.raftctl.cli.AtomicFile;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.offline.DamageException;
import io.raftctl.offline.InputFile;
import io.raftctl.offline.SnapshotFile;
import io.raftctl.offline.SnapshotFile.Contents;
import io.raftctl.output.Output;
import io.raftd.client.view.ClusterView;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.SnapshotInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl snapshot save}: downloads a current snapshot, verifies it, and saves it as a
 * backup file.
 */
final class SnapshotSaveCommand extends Verb implements Callable<Integer> {
    /** The maximum number of download attempts. */
    private static final int ATTEMPTS = 5;

    private Path file = Path.of("");

    private @Nullable String node;
    private boolean overwrite;

    private final SnapshotTimeouts timeouts = new SnapshotTimeouts();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Save all keys to a file",
                "The file has every write that was committed before this command started.",
                "The file appears only when it is complete, verified and on disk.",
                "Only its owner can read it (mode 0600).",
                "If FILE is -, the snapshot goes to stdout, where a failure can leave it"
                        + " incomplete, so check the exit code.");
        syntax.parameter("FILE")
                .about("file to write, or - for stdout")
                .takes(Path.class, value -> file = value);
        syntax.option("--node")
                .label("ID")
                .about("node to read from (default: an up-to-date follower, else the leader)")
                .takes(String.class, value -> node = value);
        syntax.option("--overwrite").about("replace FILE if it exists").flag(on -> overwrite = on);
        timeouts.describe(syntax);
        syntax.examples(
                "raftctl snapshot save backup.snap",
                "raftctl snapshot save backup.snap --overwrite -q",
                "raftctl snapshot save - | gzip >backup.snap.gz",
                "raftctl snapshot save backup.snap --node n3 -o json");
    }

    @Override
    public Integer call() {
        Path target = InputFile.isStream(file) ? null : AtomicFile.target(file, overwrite);
        if (target == null && globals().console().isTerminal("STDOUT")) {
            throw Failure.usage("cannot write a snapshot to a terminal")
                    .withNext("raftctl snapshot save backup.snap");
        }
        Deadline deadline = timeouts.begin(globals());
        try (ClusterProbe probe = new ClusterProbe(globals(), Globals.REQUEST_TIMEOUT)) {
            ClusterView view = SnapshotNodeSelector.confirmed(globals(), probe, deadline);
            String source = SnapshotNodeSelector.orFollower(view, node).name();
            RemoteSnapshots snapshots = new RemoteSnapshots(probe, source, deadline);
            Contents saved = save(snapshots, SnapshotNodeSelector.commit(view), target);
            SnapshotDocument document = new SnapshotDocument(file.toString(), saved);
            if (target == null) {
                globals().say("Saved to stdout: " + document.summary());
            } else {
                globals().changed();
                globals()
                        .output()
                        .print("Saved " + file + ": " + document.summary(), document::json);
            }
            return 0;
        }
    }

    /**
     * Takes and downloads a snapshot. If the download stalls, the node may take a newer snapshot
     * and delete the file being downloaded. This method then starts over, unless it writes to
     * standard output.
     *
     * @param target the file to write, or null for standard output
     */
    private Contents save(RemoteSnapshots snapshots, long commit, @Nullable Path target) {
        try (ProgressReporter progress = globals().progress()) {
            snapshots.awaitApplied(commit, progress);
            for (int attempt = 1; ; attempt++) {
                SnapshotInfo taken = snapshots.take(commit, progress);
                if (taken.getIndex() < commit) {
                    throw new Failure(
                                    ErrorCode.FAILED,
                                    snapshots.name() + " ends at index " + taken.getIndex()
                                            + ", but must reach index " + commit)
                            .withNext(RemoteSnapshots.ANOTHER_NODE);
                }
                if (target == null) {
                    return stream(snapshots, taken, progress);
                }
                try (AtomicFile out = AtomicFile.create(target)) {
                    Contents contents = download(snapshots, taken, out::write, progress);
                    out.publish();
                    return contents;
                } catch (Failure e) {
                    if (e.code() != ErrorCode.NOT_FOUND || attempt == ATTEMPTS) {
                        throw e;
                    }
                    globals().say(e.getMessage() + "; starting again");
                }
            }
        }
    }

    private Contents stream(
            RemoteSnapshots snapshots, SnapshotInfo taken, ProgressReporter progress) {
        Output out = globals().output();
        try {
            Contents contents = download(snapshots, taken, out::write, progress);
            out.flush();
            return contents;
        } catch (Failure e) {
            List<String> details = new ArrayList<>(e.details());
            details.add("discard the output: it is not a usable backup");
            Failure failure = e.withDetails(details);
            throw e.code() == ErrorCode.NOT_FOUND
                    ? failure.withNext("run this command again")
                    : failure;
        }
    }

    private static Contents download(
            RemoteSnapshots snapshots,
            SnapshotInfo taken,
            Consumer<byte[]> out,
            ProgressReporter progress) {
        try {
            Contents contents = SnapshotFile.read(
                    snapshots.name(), new SnapshotDownload(snapshots, taken, out, progress));
            if (!contents.checksum().equals(taken.getDigest())) {
                throw new DamageException(
                        snapshots.name() + " has the wrong SHA-256",
                        List.of(
                                "received " + contents.checksum(),
                                "expected " + taken.getDigest()));
            }
            return contents;
        } catch (DamageException e) {
            throw new Failure(ErrorCode.CORRUPT, e.getMessage() + "; nothing was saved")
                    .withDetails(e.details())
                    .withNext(RemoteSnapshots.ANOTHER_NODE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
