package io.raftctl.snapshot;

import io.raftctl.backup.RestoreSteps;
import io.raftctl.backup.SnapshotTimeouts;
import io.raftctl.backup.TransferMeter;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Interrupts;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.offline.InputFile;
import io.raftctl.offline.RestoreSource;
import io.raftd.client.view.ClusterView;
import io.raftd.kv.command.RestoreStep;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Page;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Restore;
import io.raftd.protocol.wire.Restoring;
import io.raftd.protocol.wire.Scan;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Replaces all keys of a running cluster with the keys in a snapshot file. The operator must
 * confirm first.
 */
final class OnlineRestore {
    private final Globals globals;
    private final SnapshotTimeouts timeouts;
    private final InputFile file;

    OnlineRestore(Globals globals, SnapshotTimeouts timeouts, InputFile file) {
        this.globals = globals;
        this.timeouts = timeouts;
        this.file = file;
    }

    /** Performs the restore, or only plans it in a dry run. */
    RestoreDocument execute(RestoreSource source, boolean dryRun) {
        if (source.bytes() > RestoreSource.maxBytes()) {
            throw new Failure(
                            ErrorCode.TOO_LARGE,
                            file.name() + " is too large to restore into a running cluster")
                    .withDetails(List.of("its keys and values need " + Phrases.size(source.bytes())
                            + "; the limit is " + Phrases.size(RestoreSource.maxBytes())))
                    .withNext("create a new cluster from it with --data-dir, --id and --listen");
        }
        try (ClusterProbe probe = new ClusterProbe(globals, Globals.REQUEST_TIMEOUT)) {
            RestoreDocument plan = plan(probe, source);
            if (dryRun) {
                return plan;
            }
            globals.confirmation()
                    .ask(
                            "Replace all keys of the cluster? Every later change is lost.",
                            plan.consequences().toArray(String[]::new));
            long revision = restore(probe, source, plan.revisionBefore());
            globals.invocation().changed();
            plan.accounts().lines().forEach(globals::say);
            return new RestoreDocument(
                    plan.file(),
                    source,
                    plan.accounts(),
                    plan.clusterId(),
                    plan.keysBefore(),
                    plan.revisionBefore(),
                    revision);
        }
    }

    private RestoreDocument plan(ClusterProbe probe, RestoreSource source) {
        ClusterView view = view(probe);
        UUID cluster = view.clusterId();
        if (cluster == null) {
            throw new Failure(ErrorCode.NO_QUORUM, view.reasons().get(0).message())
                    .withNext(Step.run("doctor"));
        }
        Scan any = Scan.newBuilder().setLimit(1).build();
        Page now = Failure.check(probe.client().scan(any)).response().getPage();
        return new RestoreDocument(
                file,
                source,
                SkippedAccounts.of(source.contents(), probe.client(), globals),
                cluster.toString(),
                now.getKeys(),
                now.getRevision(),
                null);
    }

    private ClusterView view(ClusterProbe probe) {
        try {
            return probe.view(ClusterProbe.MAX_LAG, globals.timeout(Globals.REQUEST_TIMEOUT));
        } catch (Failure e) {
            if (e.code() != ErrorCode.UNREACHABLE) {
                throw e;
            }
            throw e.then(Step.note("if all nodes are lost, create a new cluster from the file:"))
                    .then(Step.note(
                            "add --data-dir DIR --id ID --listen HOST:PORT to this command"));
        }
    }

    /**
     * Uploads the keys, commits the restore, and returns the revision of the restored keys. The
     * restore is aborted if a failure or an interrupt occurs before the commit.
     */
    private long restore(ClusterProbe probe, RestoreSource source, long revisionBefore) {
        RestoreSteps steps = new RestoreSteps("restore", probe.client(), timeouts.begin(globals));
        Interrupts interrupts = Interrupts.ofThisThread();
        try (interrupts;
                ProgressReporter progress = globals.progress()) {
            stage(steps, source, progress);
            Restoring.Builder event = Restoring.newBuilder()
                    .setIndex(source.contents().index())
                    .setKeys(source.keys());
            return steps.commit(
                    Request.newBuilder().setRestoring(event),
                    Restore.Commit.newBuilder(),
                    failure -> unknown(failure, Math.max(revisionBefore, steps.revision())));
        }
    }

    private static Failure unknown(Failure failure, long revision) {
        List<String> details = new ArrayList<>(failure.details());
        details.add("if it happened, every restored key has a CREATED revision above " + revision);
        return failure.withDetails(details)
                .withNext(
                        Step.of("check with:").command("kv", "scan", "--limit", "1", "-o", "wide"),
                        Step.note("or run this command again"));
    }

    private static void stage(RestoreSteps steps, RestoreSource source, ProgressReporter progress) {
        try {
            steps.begin(source.totals(), 0);
            TransferMeter meter = new TransferMeter(progress, "Sending the keys");
            meter.start(0);
            long[] sent = {0};
            source.forEachBatch(batch -> {
                steps.send(batch);
                sent[0] += batch.stream().mapToLong(RestoreStep.Pair::bytes).sum();
                meter.show(sent[0], source.bytes());
            });
        } catch (RuntimeException e) {
            throw steps.abort(e);
        }
    }
}
