package io.raftctl.snapshot;

import io.raftctl.cli.AtomicFile;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.offline.DamageException;
import io.raftctl.offline.SnapshotFile;
import io.raftctl.offline.SnapshotFile.Contents;
import io.raftd.client.view.ClusterView;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.SnapshotInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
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
                "Saves the state of a running cluster to a file, mode 0600.",
                "All that was committed before the call is in it. It is verified on the way;",
                "FILE is complete and on the disk, or absent.");
        syntax.parameter("FILE").about("the file to make").takes(Path.class, value -> file = value);
        syntax.option("--node")
                .label("ID")
                .about("from which node (default: a follower, if one is fresh)")
                .takes(String.class, value -> node = value);
        syntax.option("--overwrite").about("replace FILE if it exists").flag(on -> overwrite = on);
        timeouts.describe(syntax);
        syntax.examples(
                "raftctl snapshot save backup.snap",
                "raftctl snapshot save backup.snap --overwrite -q",
                "raftctl snapshot save backup.snap --node n3 -o json");
    }

    @Override
    public Integer call() {
        Path target = AtomicFile.target(file, overwrite);
        Deadline deadline = timeouts.begin(globals());
        try (ClusterProbe probe = new ClusterProbe(globals(), Globals.REQUEST_TIMEOUT)) {
            ClusterView view = SnapshotNodeSelector.confirmed(globals(), probe, deadline);
            String source = SnapshotNodeSelector.orFollower(view, node).name();
            RemoteSnapshots snapshots = new RemoteSnapshots(probe, source, deadline);
            Contents saved = save(snapshots, SnapshotNodeSelector.commit(view), target);
            SnapshotDocument document = new SnapshotDocument(file.toString(), saved);
            globals()
                    .output()
                    .print(
                            "saved " + source + "'s snapshot to " + file + ": "
                                    + document.summary(),
                            document::json);
            return 0;
        }
    }

    /**
     * Takes and downloads a snapshot. If the download stalls, the node may take a newer snapshot
     * and delete the file being downloaded. This method then starts over.
     */
    private Contents save(RemoteSnapshots snapshots, long commit, Path target) {
        try (ProgressReporter progress = globals().progress()) {
            snapshots.awaitApplied(commit, progress);
            for (int attempt = 1; ; attempt++) {
                SnapshotInfo taken = snapshots.take(commit, progress);
                if (taken.getIndex() < commit) {
                    throw new Failure(
                            ErrorCode.FAILED,
                            snapshots.node() + " has taken a snapshot of index " + taken.getIndex()
                                    + ", although it had applied " + commit);
                }
                try {
                    return download(snapshots, taken, target, progress);
                } catch (Failure e) {
                    if (e.code() != ErrorCode.NOT_FOUND || attempt == ATTEMPTS) {
                        throw e;
                    }
                    globals().say(e.getMessage() + "; begins anew");
                }
            }
        }
    }

    private static Contents download(
            RemoteSnapshots snapshots, SnapshotInfo taken, Path target, ProgressReporter progress) {
        String name = snapshots.name(taken);
        try (AtomicFile out = AtomicFile.create(target)) {
            Contents contents =
                    SnapshotFile.read(name, new SnapshotDownload(snapshots, taken, out, progress));
            if (!contents.checksum().equals(taken.getDigest())) {
                throw new DamageException(name + ": its SHA-256 is " + contents.checksum()
                        + ", not " + taken.getDigest() + " as the node has it");
            }
            out.publish();
            return contents;
        } catch (DamageException e) {
            throw new Failure(
                    ErrorCode.CORRUPT,
                    e.getMessage() + "; nothing was saved; try another node with --node");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
