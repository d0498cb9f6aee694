package io.raftctl.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;

import io.raftctl.cli.Failure;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.offline.RestoreSource;
import io.raftctl.offline.RestoreSource.Batch;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Restore;
import io.raftd.protocol.wire.Restoring;
import io.raftd.text.Step;
import io.raftd.text.WireText;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Sends the requests that restore a running cluster from a snapshot: a {@code Begin} request,
 * batches of keys, and a {@code Commit} request.
 *
 * <p>Every request can be retried, because the cluster uses the restore's random id and the batch
 * number to detect duplicates. The cluster stages the batches: it stores them, but does not apply
 * them until the {@code Commit} request. A failure before the commit therefore changes no key.
 */
final class RestoreSteps {

    /** The timeout of the abort request that follows a failure. */
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(3);

    private final ClusterProbe probe;
    private final TransferDeadline deadline;
    private final ByteString id = Uuids.bytes(UUID.randomUUID());
    private long next;

    /**
     * The highest revision of the key-value store seen so far. The restored keys will get a higher
     * revision.
     */
    private long revision;

    RestoreSteps(ClusterProbe probe, TransferDeadline deadline, long revision) {
        this.probe = probe;
        this.deadline = deadline;
        this.revision = revision;
    }

    void begin(RestoreSource source) {
        Restore.Begin.Builder begin = Restore.Begin.newBuilder()
                .setItems(source.keys())
                .setBytes(source.bytes())
                .setDigest(source.digest());
        stage(step().setBegin(begin).build(), ByteString.EMPTY);
    }

    /** Sends a batch. If the node rejects the batch as too large, sends each half separately. */
    void send(Batch batch) {
        Restore.Batch.Builder wire = Restore.Batch.newBuilder().setNumber(next);
        ByteString values = ByteString.EMPTY;
        for (int i = 0; i < batch.keys().size(); i++) {
            byte[] value = batch.values().get(i);
            wire.addKeys(UnsafeByteOperations.unsafeWrap(batch.keys().get(i)));
            wire.addValueBytes(value.length);
            values = values.concat(UnsafeByteOperations.unsafeWrap(value));
        }
        try {
            stage(step().setBatch(wire).build(), values);
            next++;
        } catch (Failure e) {
            if (e.code() != ErrorCode.TOO_LARGE || batch.keys().size() == 1) {
                throw e;
            }
            batch.halves().forEach(this::send);
        }
    }

    private Restore.Builder step() {
        return Restore.newBuilder().setId(id);
    }

    private Outcome call(Restore step, ByteString body, Duration timeout) {
        return probe.client().call(Request.newBuilder().setRestore(step).build(), body, timeout);
    }

    private void stage(Restore step, ByteString body) {
        while (true) {
            Outcome outcome = call(step, body, deadline.requestTimeout());
            if (outcome.ok()) {
                deadline.recordProgress();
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
                deadline.awaitRetry(
                        Failure.of(outcome).withMessage("the leader did not confirm the request"));
            case UNREACHABLE, NO_LEADER, NO_QUORUM, BUSY, NO_SPACE ->
                deadline.awaitRetry(Failure.of(outcome));
            // The cluster has discarded the unfinished restore. Report FAILED, because a user
            // would take NOT_FOUND to mean that the snapshot file is missing.
            case NOT_FOUND ->
                throw new Failure(ErrorCode.FAILED, WireText.problem(outcome.message()))
                        .withNext("run this command again");
            default -> throw Failure.of(outcome);
        }
    }

    /**
     * Commits the restore and returns the revision of the restored keys. Fails with UNKNOWN_OUTCOME
     * if the commit may have taken effect without being confirmed.
     */
    long commit(RestoreSource source) {
        Request commit = Request.newBuilder()
                .setRestore(step().setCommit(Restore.Commit.getDefaultInstance()))
                .setRestoring(Restoring.newBuilder()
                        .setIndex(source.contents().index())
                        .setKeys(source.keys()))
                .build();
        boolean mayBeCommitted = false;
        while (true) {
            Outcome outcome =
                    probe.client().call(commit, ByteString.EMPTY, deadline.requestTimeout());
            if (outcome.ok()) {
                return outcome.response().getWritten().getRevision();
            }
            mayBeCommitted |= outcome.code() == ErrorCode.UNKNOWN_OUTCOME;
            try {
                retryOrFail(outcome);
            } catch (Failure e) {
                throw mayBeCommitted ? unknown(e) : abort(e);
            }
        }
    }

    private Failure unknown(Failure cause) {
        return new Failure(
                        ErrorCode.UNKNOWN_OUTCOME,
                        "the restore may have happened",
                        cause.endpoints())
                .withDetails(List.of(
                        String.valueOf(cause.getMessage()),
                        "if it happened, every restored key has a CREATED revision above "
                                + revision))
                .withNext(
                        Step.of("check with:").command("kv", "scan", "--limit", "1", "-o", "wide"),
                        Step.note("or run this command again"));
    }

    /**
     * Aborts an uncommitted restore and returns the exception to throw. If the abort request
     * reaches no leader, the staged keys expire later.
     */
    RuntimeException abort(RuntimeException cause) {
        boolean interrupted = Thread.interrupted();
        boolean dropped = call(
                        step().setAbort(Restore.Abort.getDefaultInstance()).build(),
                        ByteString.EMPTY,
                        ABORT_TIMEOUT)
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
            details.add("the cluster discards the uploaded keys after ten minutes");
        }
        return new Failure(code, "the restore stopped; no key has changed", failure.endpoints())
                .withDetails(details)
                .withNext(failure.next());
    }
}
