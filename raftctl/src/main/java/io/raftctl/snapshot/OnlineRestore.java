package io.raftctl.snapshot;

import io.raftctl.backup.RestoreSteps;
import io.raftctl.backup.SnapshotTimeouts;
import io.raftctl.backup.TransferMeter;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Interrupts;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.offline.InputFile;
import io.raftctl.offline.NewCluster;
import io.raftctl.offline.RestoreSource;
import io.raftd.client.view.ClusterView;
import io.raftd.kv.command.MvccCommand;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

    /**
     * Performs the restore, or only plans it in a dry run. {@code bump} is the value of
     * --bump-revision.
     */
    RestoreDocument execute(RestoreSource source, @Nullable Long bump, boolean dryRun) {
        if (source.bytes() > RestoreSource.maxBytes()) {
            throw new Failure(
                            ErrorCode.TOO_LARGE,
                            file.name() + " is too large to restore into a running cluster")
                    .withDetails(List.of("its keys and values need " + Phrases.size(source.bytes())
                            + "; the limit is " + Phrases.size(RestoreSource.maxBytes())))
                    .withNext("create a new cluster from it with --data-dir, --id and --listen");
        }
        try (ClusterProbe probe = new ClusterProbe(globals)) {
            ClusterView view = view(probe);
            RestoreDocument plan = plan(probe, view, source, bump);
            if (dryRun) {
                return plan;
            }
            globals.confirmation()
                    .ask(
                            "Replace all keys of the cluster? Every later change is lost.",
                            plan.consequences().toArray(String[]::new));
            long revision = restore(probe, plan, mayHaveWatches(view));
            if (plan.jumpTo() != null && !globals.format().isJson()) {
                globals.say(RestoreDocument.BUMP_WARNING);
            }
            globals.invocation().changed();
            plan.accounts().lines().forEach(globals::warn);
            return new RestoreDocument(
                    plan.file(),
                    source,
                    plan.accounts(),
                    plan.clusterId(),
                    plan.keysBefore(),
                    plan.revisionBefore(),
                    plan.jumpTo(),
                    revision);
        }
    }

    private RestoreDocument plan(
            ClusterProbe probe, ClusterView view, RestoreSource source, @Nullable Long bump) {
        UUID cluster = view.clusterId();
        if (cluster == null) {
            throw new Failure(ErrorCode.NO_QUORUM, view.reasons().get(0).message())
                    .withNext(Step.run("doctor"));
        }
        Scan any = Scan.newBuilder().setLimit(1).build();
        Page now = Failure.check(probe.client().scan(any)).response().getPage();
        // Clients may know revisions that this cluster has never had, also from after the backup.
        long saved = source.contents().revision();
        boolean jumps = bump != null
                || saved > now.getRevision()
                || !source.contents().clusterId().equals(cluster.toString());
        long least = saved + (bump == null ? NewCluster.DEFAULT_BUMP : bump);
        return new RestoreDocument(
                file,
                source,
                SkippedAccounts.of(source.contents(), probe.client(), globals),
                cluster.toString(),
                now.getKeys(),
                now.getRevision(),
                jumps && least > now.getRevision() ? least : null,
                null);
    }

    private static boolean mayHaveWatches(ClusterView view) {
        return view.nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.status()))
                .anyMatch(status -> status.getFeatureLevel() >= MvccCommand.LEVEL);
    }

    private ClusterView view(ClusterProbe probe) {
        try {
            return probe.view(Inquiry.STATUS);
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
    private long restore(ClusterProbe probe, RestoreDocument plan, boolean watched) {
        RestoreSource source = plan.source();
        RestoreSteps steps = new RestoreSteps("restore", probe.client(), timeouts.begin(globals));
        Interrupts interrupts = Interrupts.ofThisThread();
        try (interrupts;
                ProgressReporter progress = globals.progress()) {
            stage(steps, plan, progress);
            Restoring.Builder event = Restoring.newBuilder()
                    .setIndex(source.contents().index())
                    .setKeys(source.keys());
            long revision = steps.commit(
                    Request.newBuilder().setRestoring(event),
                    Restore.Commit.newBuilder(),
                    failure -> unknown(failure, Math.max(plan.revisionBefore(), steps.revision())));
            if (watched) {
                steps.stepPast(revision);
            }
            return revision;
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

    private void stage(RestoreSteps steps, RestoreDocument plan, ProgressReporter progress) {
        RestoreSource source = plan.source();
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
            if (plan.jumpTo() != null && !steps.advance(plan.jumpTo())) {
                globals.warn("warning: revisions and lock tokens may repeat, because they cannot"
                        + " jump below feature level " + RestoreStep.IMPORT_LEVEL);
                globals.warn(
                        "  next: raise the level and restore again, or restore with --data-dir");
            }
        } catch (RuntimeException e) {
            throw steps.abort(e);
        }
    }
}
