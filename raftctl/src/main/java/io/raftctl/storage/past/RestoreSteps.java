package io.raftctl.storage.past;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.storage.keys.WriteBatches;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.command.RestoreStep;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Restore;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Sends the requests that restore a running cluster from a snapshot, or import one of etcd: a
 * {@code Begin} request, batches of keys, and a {@code Commit} request.
 *
 * <p>Every request can be retried, because the cluster uses the restore's id and the batch number
 * to detect duplicates. The cluster stages the batches: it stores them, but does not apply them
 * until the {@code Commit} request. A failure before the commit therefore changes no key.
 */
public final class RestoreSteps {
    /** The timeout of a request on which the outcome does not depend. */
    private static final Duration OPTIONAL_TIMEOUT = Duration.ofSeconds(3);

    private final String activity;
    private final ClusterClient client;
    private final Job job;
    private final ByteString id;
    private long next;

    /**
     * The highest revision of the key-value store seen so far. The restored keys will get a higher
     * revision.
     */
    private long revision;

    public RestoreSteps(String activity, UUID id, ClusterClient client, Job job) {
        this.id = Uuids.bytes(id);
        this.activity = activity;
        this.client = client;
        this.job = job;
    }

    /** Returns the steps of an import, which fails after {@code --timeout} without progress. */
    public static RestoreSteps ofImport(Globals globals, ClusterClient client, Duration timeout) {
        return new RestoreSteps(
                "import", UUID.randomUUID(), client, Job.withoutEnd(globals, timeout));
    }

    public long revision() {
        return revision;
    }

    /** Begins an import of a store at a revision, or a restore if that is 0. */
    public void begin(RestoreTotals totals, long importedRevision) {
        job.advanced();
        Restore.Begin.Builder begin = Restore.Begin.newBuilder()
                .setItems(totals.items())
                .setBytes(totals.bytes())
                .setDigest(totals.digest())
                .setRevision(importedRevision);
        stage(
                (importedRevision == 0 ? step().setBegin(begin) : step().setBeginImport(begin))
                        .build(),
                ByteString.EMPTY);
    }

    /** Sends the leases of an import, which precede its keys. */
    public void sendLeases(List<RestoreStep.Lease> leases) {
        for (int from = 0; from < leases.size(); from += RestoreStep.BATCH_LEASES) {
            Restore.Batch.Builder wire = Restore.Batch.newBuilder().setNumber(next++);
            leases.subList(from, Math.min(leases.size(), from + RestoreStep.BATCH_LEASES))
                    .forEach(lease ->
                            wire.addLeasesBuilder().setId(lease.id()).setTtlMs(lease.ttlMs()));
            stage(step().setBatch(wire).build(), ByteString.EMPTY);
        }
    }

    /** Sends a batch. If the node rejects the batch as too large, sends each half separately. */
    public void send(List<RestoreStep.Pair> batch) {
        WriteBatches.sendOrSplit(batch, this::sendWhole);
    }

    private void sendWhole(List<RestoreStep.Pair> batch) {
        Restore.Batch.Builder wire = Restore.Batch.newBuilder().setNumber(next);
        List<ByteString> values = new ArrayList<>();
        for (RestoreStep.Pair pair : batch) {
            wire.addKeys(UnsafeByteOperations.unsafeWrap(pair.key()));
            wire.addValueBytes(pair.value().length);
            values.add(UnsafeByteOperations.unsafeWrap(pair.value()));
            RestoreStep.Origin origin = pair.origin();
            if (origin != null) {
                wire.addOriginsBuilder()
                        .setCreateRevision(origin.createRevision())
                        .setModRevision(origin.modRevision())
                        .setVersion(origin.version())
                        .setLease(origin.lease());
            }
        }
        stage(step().setBatch(wire).build(), ByteString.copyFrom(values));
        next++;
    }

    /** Raises the store's revision to at least the given one. */
    public void advance(long target) {
        stage(advanceStep(target), ByteString.EMPTY);
    }

    /**
     * Tries to add a revision without changes after a restore's. Clients that read the keys and
     * then watch from the current revision are otherwise refused until the next write, because the
     * restore has no events. That is no reason to report the restore as failed.
     */
    public void stepPast(long restored) {
        call(advanceStep(restored + 1), ByteString.EMPTY, OPTIONAL_TIMEOUT);
    }

    private Restore advanceStep(long target) {
        return step().setAdvance(Restore.Advance.newBuilder().setRevision(target))
                .build();
    }

    private Restore.Builder step() {
        return Restore.newBuilder().setId(id);
    }

    private Outcome call(Restore step, ByteString body, Duration timeout) {
        return client.call(Request.newBuilder().setRestore(step).build(), body, timeout);
    }

    private void stage(Restore step, ByteString body) {
        while (true) {
            Outcome outcome = call(step, body, job.requestTimeout(Globals.REQUEST_TIMEOUT));
            if (outcome.ok()) {
                job.advanced();
                revision = Math.max(revision, outcome.response().getWritten().getRevision());
                return;
            }
            retryOrFail(outcome);
        }
    }

    /** Pauses for a retry if the error is transient and time is left. Fails otherwise. */
    private void retryOrFail(Outcome outcome) {
        switch (outcome.code()) {
            case UNKNOWN_OUTCOME ->
                job.awaitRetry(
                        Failure.of(outcome).withMessage("the leader did not confirm the request"));
            case UNREACHABLE, NO_LEADER, NO_QUORUM, BUSY, NO_SPACE ->
                job.awaitRetry(Failure.of(outcome));
            // The cluster has discarded the unfinished restore. Report FAILED, because a user
            // would take NOT_FOUND to mean that the snapshot file is missing.
            case NOT_FOUND ->
                throw new Failure(ErrorCode.FAILED, outcome.advice().summary())
                        .withNext("run this command again");
            default -> throw Failure.of(outcome);
        }
    }

    /**
     * Commits the restore and returns the revision of the restored keys. Fails with UNKNOWN_OUTCOME
     * if the commit may have taken effect without being confirmed; {@code advice} adds the way out.
     */
    public long commit(
            Request.Builder request, Restore.Commit.Builder step, UnaryOperator<Failure> advice) {
        Request commit = request.setRestore(step().setCommit(step))
                .setPatient(!job.isLimited())
                .build();
        // A commit that turns authentication on takes the right to repeat it.
        boolean locksOut = step.getAccounts().getEnabled();
        boolean mayBeCommitted = false;
        while (true) {
            try {
                Outcome outcome = client.call(
                        commit, ByteString.EMPTY, job.requestTimeout(Globals.REQUEST_TIMEOUT));
                if (outcome.ok()) {
                    return outcome.response().getWritten().getRevision();
                }
                mayBeCommitted |= outcome.code() == ErrorCode.UNKNOWN_OUTCOME
                        || locksOut && outcome.code() == ErrorCode.DENIED;
                retryOrFail(outcome);
            } catch (Failure e) {
                throw mayBeCommitted ? advice.apply(unknown(e)) : abort(e);
            }
        }
    }

    private Failure unknown(Failure cause) {
        return new Failure(
                        ErrorCode.UNKNOWN_OUTCOME,
                        "the " + activity + " may have taken effect",
                        cause.endpoints())
                .withDetails(List.of(String.valueOf(cause.getMessage())));
    }

    /**
     * Aborts an uncommitted restore and returns the exception to throw. If the abort request
     * reaches no leader, the staged keys expire later.
     */
    public RuntimeException abort(RuntimeException cause) {
        boolean interrupted = Thread.interrupted();
        boolean dropped = call(
                        step().setAbort(Restore.Abort.getDefaultInstance()).build(),
                        ByteString.EMPTY,
                        OPTIONAL_TIMEOUT)
                .ok();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (!(cause instanceof Failure failure)) {
            return interrupted ? new Failure(ErrorCode.INTERRUPTED, "interrupted") : cause;
        }
        if (failure.code() == ErrorCode.DENIED) {
            return failure;
        }
        // Do not report UNKNOWN_OUTCOME: without a commit, no key can have changed.
        ErrorCode code =
                failure.code() == ErrorCode.UNKNOWN_OUTCOME ? ErrorCode.NO_QUORUM : failure.code();
        List<String> details = new ArrayList<>(List.of(String.valueOf(failure.getMessage())));
        if (!dropped) {
            details.add("the cluster will discard the uploaded keys after ten minutes");
        }
        return new Failure(
                        code,
                        "the " + activity + " stopped; no key has changed",
                        failure.endpoints())
                .withDetails(details)
                .withNext(failure.next());
    }
}
