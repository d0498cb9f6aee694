package io.raftctl.backup.snapshot;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Interrupts;
import io.raftctl.cli.Job;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftctl.storage.files.StartRevision;
import io.raftctl.storage.keys.Store;
import io.raftctl.storage.keys.WriteBatches;
import io.raftctl.storage.past.RestoreSource;
import io.raftctl.storage.past.RestoreSteps;
import io.raftctl.storage.past.StateSpace;
import io.raftd.client.ClusterClient;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.RestoreStep;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Page;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Restore;
import io.raftd.protocol.wire.Restoring;
import io.raftd.protocol.wire.Scan;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces all keys of a running cluster with the keys in a snapshot file. The operator must
 * confirm first.
 */
final class OnlineRestore {
    private final Globals globals;
    private final Duration stallTimeout;
    private final RestoreSource source;
    private final RestoreGuard guard;
    private final ExpiringKeys expiring;

    OnlineRestore(
            Globals globals, Duration stallTimeout, RestoreSource source, RestoreGuard guard) {
        this.globals = globals;
        this.stallTimeout = stallTimeout;
        this.source = source;
        this.guard = guard;
        expiring = new ExpiringKeys(globals, source);
    }

    /**
     * Performs the restore, or only plans it in a dry run. {@code bump} is the value of
     * --bump-revision.
     */
    void run(@Nullable Long bump, boolean dryRun) {
        checkFileSize();
        try (ClusterProbe probe = new ClusterProbe(globals)) {
            ClusterView view = view(probe);
            ClusterClient client = probe.client();
            client.setLaterTimeout(globals.timeout(Job.STALL_TIMEOUT));
            Lineage lineage = lineage(view);
            Scan any = Scan.newBuilder().setLimit(1).build();
            Page now = Failure.check(client.scan(any)).response().getPage();
            RestoredAccounts accounts = RestoredAccounts.ofWhole(source.contents(), client);
            NodeView leader = view.leaderNode();
            StateSpace space = new StateSpace(Objects.requireNonNullElse(
                    leader == null ? null : leader.status(), Status.getDefaultInstance()));

            // The state grows by at most the backup, so the exact changes seldom matter.
            boolean protects = now.getKeys() > 0 && guard.protectsKeys(client);
            boolean exact = protects || space.lacks(source.stateBytes());
            RestorePass pass = expiring.plan(Store.of(client), exact);
            long growth = exact ? pass.growth() : source.stateBytes();
            guard.check(client, protects, pass.lost(), accounts);
            checkSizes(client, space, growth);

            RestoreDocument plan = new RestoreDocument(
                    source,
                    pass,
                    accounts,
                    lineage.cluster().toString(),
                    now.getKeys(),
                    now.getRevision(),
                    jumpTo(lineage.cluster(), now.getRevision(), bump),
                    null);
            if (dryRun) {
                globals.output().print(plan);
                space.report(globals, growth);
                return;
            }
            globals.confirmation()
                    .ask(
                            "Replace all keys of the cluster? Changes since the backup"
                                    + " will be lost.",
                            plan.consequences().toArray(String[]::new));
            RestoreDocument done = restore(client, plan, lineage.newRestoreId(source.contents()));
            done.pass().leftOut().forEach(globals::warn);
            accounts.lines().forEach(globals::warn);
            globals.output().print(done);
        }
    }

    private void checkFileSize() {
        long bytes = source.totals().bytes();
        if (bytes > RestoreStep.MAX_BYTES) {
            throw new Failure(
                            ErrorCode.TOO_LARGE,
                            source.input().name()
                                    + " is too large to restore into a running cluster")
                    .withDetails(List.of("its keys and values need " + Phrases.size(bytes)
                            + "; the limit is " + Phrases.size(RestoreStep.MAX_BYTES)))
                    .withNext("create a new cluster from the file with --data-dir, --id"
                            + " and --listen");
        }
    }

    /** The nodes would refuse the expiring keys only after the commit. */
    private void checkSizes(ClusterClient client, StateSpace space, long growth) {
        space.checkUpload(source.totals());
        space.check(growth);
        Item largest = source.largestExpiring();
        if (largest != null) {
            WriteBatches.checkSize(
                    ByteString.copyFrom(largest.key()),
                    largest.value().length,
                    client.maxRequest());
        }
    }

    private static Lineage lineage(ClusterView view) {
        UUID cluster = view.clusterId();
        if (cluster == null) {
            throw new Failure(
                            ErrorCode.NO_QUORUM,
                            Assessment.of(view).reasonTexts().getFirst())
                    .withNext(Step.run("doctor"));
        }
        return new Lineage(
                cluster,
                view.nodes().stream()
                        .flatMap(node -> Stream.ofNullable(node.status()))
                        .toList());
    }

    /** Clients may know revisions that this cluster has never had, also from after the backup. */
    private @Nullable Long jumpTo(UUID cluster, long revision, @Nullable Long bump) {
        Contents saved = source.contents();
        boolean jumps = bump != null
                || saved.revision() > revision
                || !saved.clusterId().equals(cluster.toString());
        long least = StartRevision.of(saved, bump, globals.machine().currentTimeMillis());
        return jumps && least > revision ? (Long) least : null;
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

    /** Restores the users and the keys. */
    private RestoreDocument restore(ClusterClient client, RestoreDocument plan, UUID id) {
        Interrupts interrupts = Interrupts.ofThisThread();
        try (interrupts) {
            AccountCopy accounts = new AccountCopy(globals, client);
            if (plan.accounts().copied()) {
                return accounts.around(source.accounts(), admin -> restoreKeys(admin, plan, id));
            }
            if (source.contents().authentication()) {
                accounts.finishEarlierCopy();
            }
            return restoreKeys(client, plan, id);
        }
    }

    /** The restore is aborted if a failure or an interrupt occurs before the commit. */
    private RestoreDocument restoreKeys(ClusterClient client, RestoreDocument plan, UUID id) {
        RestoreSteps steps =
                new RestoreSteps("restore", id, client, Job.begin(globals, stallTimeout));
        stage(steps, plan);
        Restoring.Builder event =
                Restoring.newBuilder().setIndex(source.contents().index()).setKeys(source.keys());
        long revision = steps.commit(
                Request.newBuilder().setRestoring(event),
                Restore.Commit.newBuilder(),
                failure -> unknown(failure, Math.max(plan.revisionBefore(), steps.revision())));
        globals.invocation().changed();
        steps.stepPast(revision);
        return plan.done(expiring.restore(client, revision), revision);
    }

    private static Failure unknown(Failure failure, long revision) {
        List<String> details = new ArrayList<>(failure.details());
        details.add("if the restore took effect, every restored key has a CREATED revision above "
                + revision);
        return failure.withDetails(details)
                .withNext(
                        Step.of("check with:").command("kv", "scan", "--limit", "1", "-o", "wide"),
                        Step.note("or run this command again"));
    }

    private void stage(RestoreSteps steps, RestoreDocument plan) {
        try {
            steps.begin(source.totals(), 0);
            ProgressReporter.Transfer meter = globals.progress().transfer("Sending the keys");
            long[] sent = {0};
            source.forEachBatch(batch -> {
                steps.send(batch);
                sent[0] += batch.stream().mapToLong(RestoreStep.Pair::bytes).sum();
                meter.show(sent[0], source.totals().bytes());
            });
            if (plan.jumpTo() != null) {
                steps.advance(plan.jumpTo());
            }
        } catch (RuntimeException e) {
            throw steps.abort(e);
        }
    }
}
