package io.raftctl.backup.snapshot;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.GeneralSteps;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cluster.TransferWatch.Activity;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.SnapshotUpload;
import io.raftd.protocol.wire.SnapshotUpload.Step;
import io.raftd.protocol.wire.SnapshotUploaded;
import io.raftd.protocol.wire.SnapshotUploaded.State;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Uploads a snapshot file to one node, from where the node's copy ends. */
final class FileUpload {
    private static final int CHUNK_BYTES = 256 << 10;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(2);

    /** The errors after which the upload begins again. NOT_FOUND means that it has lapsed. */
    private static final Set<ErrorCode> PASSING =
            Set.of(ErrorCode.UNREACHABLE, ErrorCode.BUSY, ErrorCode.NOT_FOUND);

    private final Globals globals;
    private final ClusterClient client;
    private final Target target;
    private final CarriedSnapshot file;

    /** The most bytes that each activity has reached. */
    private final Map<String, Long> reached = new HashMap<>();

    /**
     * The node that gets the file.
     *
     * @param route the id or address by which the client finds it
     * @param waitsToJoin whether it is no member yet
     */
    record Target(String name, String route, boolean waitsToJoin) {
        /** A member that merely keeps the file has yet to hear that it was added. */
        boolean isDoneAt(State state) {
            return state == State.REACHED || state == State.KEPT && waitsToJoin;
        }
    }

    FileUpload(Globals globals, ClusterClient client, Target target, CarriedSnapshot file) {
        this.globals = globals;
        this.client = client;
        this.target = target;
        this.file = file;
    }

    /** Returns what the node would do with the file, and changes nothing. */
    State plan() {
        Outcome answer = client.ask(target.route, request(Step.PLAN, 0));
        return checked(answer).getState();
    }

    /** Returns once the node keeps the file or has reached its index, and says which. */
    State run(Job job, FileConfirmation confirmation) throws IOException {
        Deadline recheck = globals.deadline(RECHECK_INTERVAL);
        SnapshotUploaded status = begin(job, confirmation);
        while (!target.isDoneAt(status.getState())) {
            track(status, job);
            if (recheck.isOver()) {
                confirmation.recheck();
                recheck = globals.deadline(RECHECK_INTERVAL);
            }
            long offset = status.getBytes();
            ByteString chunk =
                    file.read(offset, Math.min(CHUNK_BYTES, client.smallestMaxRequest()));
            Outcome answer = client.writeAt(
                    target.route,
                    request(Step.CONTINUE, offset),
                    chunk,
                    job.requestTimeout(Globals.REQUEST_TIMEOUT));
            status = PASSING.contains(answer.code()) ? begin(job, confirmation) : checked(answer);
            if (status.getBytes() == offset) {
                globals.pause(POLL_INTERVAL);
            }
        }
        return status.getState();
    }

    /** Waits for a node that is down, so that the leader need not begin a transfer at its start. */
    private SnapshotUploaded begin(Job job, FileConfirmation confirmation) {
        while (true) {
            Outcome answer = client.ask(
                    target.route,
                    request(Step.BEGIN, 0),
                    job.requestTimeout(Globals.REQUEST_TIMEOUT));
            if (!PASSING.contains(answer.code())) {
                SnapshotUploaded status = checked(answer);
                globals.invocation().changed();
                return status;
            }
            job.progress().show(0, 1, "waiting for " + target.name + " to answer");
            job.awaitRetry(unanswered(answer));
            confirmation.recheck();
        }
    }

    /** A node that is behind cannot check a password, because its users may be out of date. */
    private Failure unanswered(Outcome answer) {
        Failure failure = Failure.of(answer);
        return answer.code() == ErrorCode.BUSY
                ? failure.withDetails(List.of(target.name
                        + " cannot check passwords until it has caught up,"
                        + " so use an admin's certificate"))
                : failure;
    }

    private void track(SnapshotUploaded status, Job job) {
        long size = file.description().getBytes();
        Activity now = status.hasPass()
                ? Activity.of(target.name, status.getPass())
                : new Activity(
                        target.name + " receives " + file.name(), status.getBytes(), size, null);
        now.show(job.progress());
        if (now.doneBytes() > reached.getOrDefault(now.name(), -1L)) {
            reached.put(now.name(), now.doneBytes());
            job.advanced();
        }
        String lack = status.getBytes() < size
                ? " has stopped accepting the upload"
                : " has received the file, but no leader has confirmed yet that it is usable";
        job.check(new Failure(ErrorCode.WAIT_TIMED_OUT, target.name + lack));
    }

    private Request request(Step step, long offset) {
        return Request.newBuilder()
                .setSnapshotUpload(SnapshotUpload.newBuilder()
                        .setFile(file.description())
                        .setStep(step)
                        .setOffset(offset))
                .build();
    }

    private SnapshotUploaded checked(Outcome answer) {
        if (answer.code() == ErrorCode.INVALID) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            target.name
                                    + " cannot install a snapshot from a file, because it runs a"
                                    + " raftd version older than 2.1.0")
                    .withNext(
                            "upgrade " + target.name + ", or let the leader send its own snapshot");
        }
        if (answer.code() == ErrorCode.FAILED) {
            Failure failure = Failure.of(answer);
            throw answer.advice().steps().isEmpty()
                    ? failure.withNext("fix the cause, and " + GeneralSteps.RUN_AGAIN)
                    : failure.then(GeneralSteps.RUN_AGAIN);
        }
        if (answer.code() == ErrorCode.BUSY) {
            throw unanswered(answer);
        }
        return Failure.check(answer).response().getSnapshotUploaded();
    }
}
