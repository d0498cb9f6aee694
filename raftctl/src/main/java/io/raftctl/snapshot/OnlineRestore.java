package io.raftctl.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.raftctl.backup.RestoreSteps;
import io.raftctl.backup.SnapshotTimeouts;
import io.raftctl.backup.TransferMeter;
import io.raftctl.cli.CodedException;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Interrupts;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.Store;
import io.raftctl.cluster.WideTxn;
import io.raftctl.cluster.WriteBatches;
import io.raftctl.diagnosis.Assessment;
import io.raftctl.offline.Expiry;
import io.raftctl.offline.InputFile;
import io.raftctl.offline.RestoreSource;
import io.raftctl.offline.StartRevision;
import io.raftctl.view.ClusterView;
import io.raftd.client.ClusterClient;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.RestoreStep;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.Page;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Restore;
import io.raftd.protocol.wire.Restoring;
import io.raftd.protocol.wire.Scan;
import io.raftd.protocol.wire.Txn;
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
    private final RestoreGuard guard;

    OnlineRestore(Globals globals, SnapshotTimeouts timeouts, InputFile file, RestoreGuard guard) {
        this.globals = globals;
        this.timeouts = timeouts;
        this.file = file;
        this.guard = guard;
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
            guard.check(probe.client(), plan.keysBefore(), plan.accounts());
            if (dryRun) {
                return plan;
            }
            globals.confirmation()
                    .ask(
                            "Replace all keys of the cluster? Every later change is lost.",
                            plan.consequences().toArray(String[]::new));
            long revision = restore(probe.client(), plan, mayHaveWatches(view));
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
            throw new Failure(
                            ErrorCode.NO_QUORUM,
                            Assessment.of(view).reasonTexts().getFirst())
                    .withNext(Step.run("doctor"));
        }
        Scan any = Scan.newBuilder().setLimit(1).build();
        Page now = Failure.check(probe.client().scan(any)).response().getPage();
        // Clients may know revisions that this cluster has never had, also from after the backup.
        long saved = source.contents().revision();
        boolean jumps = bump != null
                || saved > now.getRevision()
                || !source.contents().clusterId().equals(cluster.toString());
        long least = StartRevision.of(source.contents(), bump);
        return new RestoreDocument(
                file,
                source,
                RestoredAccounts.ofWhole(source.contents(), probe.client()),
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

    /** Restores the users and the keys, and returns the revision of the permanent keys. */
    private long restore(ClusterClient client, RestoreDocument plan, boolean watched) {
        Interrupts interrupts = Interrupts.ofThisThread();
        try (interrupts) {
            AccountCopy accounts = new AccountCopy(globals, client);
            if (plan.accounts().copied()) {
                return accounts.around(
                        plan.source().accounts(), admin -> restoreKeys(admin, plan, watched));
            }
            if (plan.source().contents().authentication()) {
                accounts.finishEarlierCopy();
            }
            return restoreKeys(client, plan, watched);
        }
    }

    /** The restore is aborted if a failure or an interrupt occurs before the commit. */
    private long restoreKeys(ClusterClient client, RestoreDocument plan, boolean watched) {
        RestoreSource source = plan.source();
        RestoreSteps steps = new RestoreSteps("restore", client, timeouts.begin(globals));
        try (ProgressReporter progress = globals.progress()) {
            stage(steps, plan, progress);
            Restoring.Builder event = Restoring.newBuilder()
                    .setIndex(source.contents().index())
                    .setKeys(source.keys());
            long revision = steps.commit(
                    Request.newBuilder().setRestoring(event),
                    Restore.Commit.newBuilder(),
                    failure -> unknown(failure, Math.max(plan.revisionBefore(), steps.revision())));
            globals.invocation().changed();
            if (watched) {
                steps.stepPast(revision);
            }
            if (source.expiringKeys() > 0) {
                restoreExpiring(client, source, progress);
            }
            return revision;
        }
    }

    /** Writes the expiring keys, which the commit cannot carry. An equal key keeps its lease. */
    private void restoreExpiring(
            ClusterClient client, RestoreSource source, ProgressReporter progress) {
        long[] done = {0};
        client.setLaterTimeout(globals.timeout(Globals.STALL_TIMEOUT));
        WriteBatches<Txn.Op> batches = new WriteBatches<>(client, write -> write, writes -> {
            Store.of(client).call(Request.newBuilder().setTxn(WideTxn.of(writes)));
            done[0] += writes.size();
            if (done[0] < source.expiringKeys()) {
                progress.show(done[0], source.expiringKeys(), "Restoring the expiring keys");
            }
        });
        try {
            source.forEach(new RestoreSource.Visitor() {
                @Override
                public void expiring(Item item, long deadlineMs) {
                    ByteString key = UnsafeByteOperations.unsafeWrap(item.key());
                    ByteString value = UnsafeByteOperations.unsafeWrap(item.value());
                    batches.add(putUnlessEqual(key, value, deadlineMs), key, value);
                }
            });
            batches.flush();
        } catch (CodedException e) {
            throw new Failure(
                            ErrorCode.PARTLY_DONE,
                            "the restore stopped after the permanent keys and " + done[0] + " of "
                                    + Phrases.count(source.expiringKeys(), "expiring key"),
                            Failure.of(e).endpoints())
                    .withDetails(List.of(String.valueOf(e.getMessage())))
                    .withNext("remove the cause, and run this command again with --force");
        }
    }

    private static Txn.Op putUnlessEqual(ByteString key, ByteString value, long deadlineMs) {
        Txn.Builder txn = Txn.newBuilder();
        txn.addComparesBuilder()
                .setKeys(KeySpan.newBuilder().setKey(key))
                .setTarget(Txn.Compare.Target.VALUE)
                .setValue(value);
        txn.addOtherwiseBuilder()
                .setPut(Expiry.until(
                        deadlineMs, Txn.Put.newBuilder().setKey(key).setValue(value)));
        return Txn.Op.newBuilder().setTxn(txn).build();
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
            if (plan.jumpTo() != null && !steps.advance(plan.jumpTo()) && !guard.force()) {
                throw new Failure(
                                ErrorCode.REFUSED,
                                "lock tokens may repeat, because the revision cannot jump below"
                                        + " feature level " + RestoreStep.IMPORT_LEVEL)
                        .withNext(Step.run("feature-level", "raise"), Step.note("or add --force"));
            }
        } catch (RuntimeException e) {
            throw steps.abort(e);
        }
    }
}
