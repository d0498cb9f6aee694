package io.raftctl.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Interrupts;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.offline.RestoreSource;
import io.raftctl.output.Text;
import io.raftd.client.view.ClusterView;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Page;
import io.raftd.protocol.wire.Scan;

import java.nio.file.Path;
import java.util.UUID;

/**
 * Replaces all keys of a running cluster with the keys in a snapshot file. The operator must
 * confirm first.
 */
final class OnlineRestore {
    private final Globals globals;
    private final SnapshotTimeouts timeouts;
    private final Path file;

    OnlineRestore(Globals globals, SnapshotTimeouts timeouts, Path file) {
        this.globals = globals;
        this.timeouts = timeouts;
        this.file = file;
    }

    /** Performs the restore, or only plans it in a dry run. */
    RestoreDocument execute(RestoreSource source, boolean dryRun) {
        if (source.bytes() > RestoreSource.maxBytes()) {
            throw new Failure(
                    ErrorCode.TOO_LARGE,
                    file + ": keys and values count for " + Text.size(source.bytes())
                            + ", more than the " + Text.size(RestoreSource.maxBytes())
                            + " that a running cluster takes");
        }
        try (ClusterProbe probe = new ClusterProbe(globals, Globals.REQUEST_TIMEOUT)) {
            RestoreDocument plan = plan(probe, source);
            if (dryRun) {
                return plan;
            }
            globals.confirm("replace all keys of the cluster", plan.consequences());
            long revision = restore(probe, source, plan.revisionBefore());
            return new RestoreDocument(
                    plan.file(),
                    plan.contents(),
                    plan.clusterId(),
                    plan.keysBefore(),
                    plan.revisionBefore(),
                    revision);
        }
    }

    private RestoreDocument plan(ClusterProbe probe, RestoreSource source) {
        ClusterView view =
                probe.view(ClusterProbe.MAX_LAG, globals.timeout(Globals.REQUEST_TIMEOUT));
        UUID cluster = view.clusterId();
        if (cluster == null) {
            throw new Failure(ErrorCode.NO_QUORUM, view.reasons().get(0).message());
        }
        Scan any = Scan.newBuilder().setLimit(1).build();
        Page now = Failure.check(probe.client().scan(any)).response().getPage();
        return new RestoreDocument(
                file.toString(),
                source.contents(),
                cluster.toString(),
                now.getKeys(),
                now.getRevision(),
                null);
    }

    /**
     * Uploads the keys, commits the restore, and returns the revision of the restored keys. The
     * restore is aborted if a failure or an interrupt occurs before the commit.
     */
    private long restore(ClusterProbe probe, RestoreSource source, long revisionBefore) {
        RestoreSteps steps = new RestoreSteps(probe, timeouts.begin(globals), revisionBefore);
        Interrupts interrupts = Interrupts.ofThisThread();
        try (interrupts;
                ProgressReporter progress = globals.progress()) {
            stage(steps, source, progress);
            return steps.commit();
        }
    }

    private static void stage(RestoreSteps steps, RestoreSource source, ProgressReporter progress) {
        try {
            steps.begin(source);
            RateMeter meter = new RateMeter(source.bytes(), progress);
            source.forEachBatch(batch -> {
                steps.send(batch);
                meter.done(RestoreSource.bytes(batch));
            });
        } catch (RuntimeException e) {
            throw steps.abort(e);
        }
    }

    /** Reports the bytes left, the transfer rate and the estimated time left. */
    private static final class RateMeter {
        private final long total;
        private final ProgressReporter progress;
        private final long begun = System.nanoTime();
        private long done;

        RateMeter(long total, ProgressReporter progress) {
            this.total = total;
            this.progress = progress;
        }

        void done(long bytes) {
            done += bytes;
            long left = total - done;
            double perSecond = done * 1e9 / Math.max(1, System.nanoTime() - begun);
            if (left > 0) {
                progress.show(
                        done,
                        total,
                        "restoring, " + Text.size(left) + " left, " + Text.size((long) perSecond)
                                + "/s, " + Text.duration((long) (left / perSecond * 1000))
                                + " to go");
            }
        }
    }
}
