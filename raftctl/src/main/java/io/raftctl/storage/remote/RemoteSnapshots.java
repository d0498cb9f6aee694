package io.raftctl.storage.remote;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.TransferWatch;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveRead;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.protocol.wire.SnapshotList;
import io.raftd.protocol.wire.SnapshotRead;
import io.raftd.protocol.wire.SnapshotTake;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.text.Phrases;

import java.time.Duration;
import java.util.List;

/**
 * Lists, takes and reads the snapshots of a running node, retrying after transient errors.
 *
 * <p>Writing or verifying a snapshot can take a long time, and the node answers BUSY meanwhile. It
 * does so with a hung disk too, so only the bytes that it works through or sends count as progress.
 */
public final class RemoteSnapshots {
    public static final String ANOTHER_NODE = "save the snapshot from another node with --node ID";

    private static final int PART_BYTES = 1 << 20;

    /** How often a node that takes a snapshot is asked for its progress. */
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);

    private static final Request.Builder STATUS =
            Request.newBuilder().setStatus(StatusQuery.getDefaultInstance());
    private static final Request.Builder LIST =
            Request.newBuilder().setSnapshotList(SnapshotList.getDefaultInstance());

    private final ClusterProbe probe;
    private final String node;
    private final Job job;

    /** The bytes of snapshots that the node last reported to have worked through. */
    private long written = -1;

    private String file = "";

    public RemoteSnapshots(ClusterProbe probe, String node, Job job) {
        this.probe = probe;
        this.node = node;
        this.job = job;
    }

    public String node() {
        return node;
    }

    public Job job() {
        return job;
    }

    /** Returns the name of this node's snapshot, for messages. */
    public String name() {
        return "the snapshot of " + node;
    }

    public List<SnapshotInfo> list() {
        Response response = ask(LIST).response();
        file = response.getSnapshotFile();
        return response.getSnapshotsListed().getSnapshotsList();
    }

    /** Waits until the node has applied the entry at {@code index}. */
    public void awaitApplied(long index) {
        long applied = -1;
        long received = -1;
        while (true) {
            Status status = ask(STATUS).response().getStatus();
            if (status.getAppliedIndex() >= index) {
                return;
            }
            if (status.getAppliedIndex() != applied
                    || status.getTransfer().getDoneBytes() != received) {
                job.advanced();
            } else if (status.hasTransfer()) {
                recordWork(status);
            }
            applied = status.getAppliedIndex();
            received = status.getTransfer().getDoneBytes();
            job.progress()
                    .show(
                            applied,
                            index,
                            node + " is catching up: "
                                    + Phrases.count(index - applied, "entry", "entries") + " left");
            job.awaitRetry(new Failure(
                    ErrorCode.WAIT_TIMED_OUT,
                    node + " has applied only " + applied + " of " + index + " entries"));
        }
    }

    /** Waits until the node can serve the entry at this index. */
    public void awaitStored(long index) {
        awaitApplied(index);
        job.advanced();
        Request.Builder list = Request.newBuilder().setArchiveRead(ArchiveRead.newBuilder());
        while (ask(list).response().getArchive().getLastIndex() < index) {
            job.awaitRetry(
                    new Failure(ErrorCode.WAIT_TIMED_OUT, node + " has not stored entry " + index));
        }
    }

    /**
     * Asks the node for a snapshot at {@code minIndex} or later. The node takes a new snapshot only
     * if no existing snapshot qualifies.
     */
    public SnapshotInfo take(long minIndex) {
        return take(minIndex, false);
    }

    /** Returns the path of the snapshot last taken or listed, or "" if the node reports none. */
    public String file() {
        return file;
    }

    /** Shows the node's pass over a snapshot file, and returns whether it reports one. */
    private boolean showWork() {
        Status status = watchWork();
        if (status == null || !status.hasSnapshotWork()) {
            return false;
        }
        TransferWatch.Activity.of(status.getNode(), status.getSnapshotWork()).show(job.progress());
        return true;
    }

    /** With {@code early}, the result may be {@linkplain #isFinished unfinished}. */
    public SnapshotInfo take(long minIndex, boolean early) {
        Request.Builder take = Request.newBuilder()
                .setSnapshotTake(SnapshotTake.newBuilder().setEnough(minIndex).setEarly(early));
        while (true) {
            Outcome outcome = attempt(take, job.requestTimeout(REPORT_INTERVAL));
            if (outcome.ok()) {
                job.advanced();
                file = outcome.response().getSnapshotFile();
                return outcome.response().getSnapshotTaken();
            }
            if (!showWork()) {
                job.progress().show(0, 1, node + " is writing a snapshot");
            }
            job.awaitRetry(failure(outcome));
        }
    }

    /** Asks a busy node for its status, and records any progress. */
    private Status watchWork() {
        Status status = ask(STATUS).response().getStatus();
        recordWork(status);
        return status;
    }

    private void recordWork(Status status) {
        if (status.getSnapshotWrittenBytes() != written) {
            written = status.getSnapshotWrittenBytes();
            job.advanced();
        }
    }

    /**
     * Returns false for a snapshot that the node is still writing. Such a snapshot has no digest,
     * and its size is an estimate.
     */
    public static boolean isFinished(SnapshotInfo snapshot) {
        return !snapshot.getDigest().isEmpty();
    }

    /** Some bytes of a snapshot, and what the node now says about that snapshot. */
    public record Part(SnapshotInfo snapshot, byte[] bytes) {}

    /**
     * Reads from {@code offset} on, and waits if the node has yet to write those bytes. The part is
     * empty only if an unfinished snapshot turns out to end there. Fails with NOT_FOUND if the node
     * has deleted or abandoned the snapshot.
     */
    public Part read(SnapshotInfo snapshot, long offset) {
        // Restart the stall timeout. The caller may have spent a long time writing to a slow pipe,
        // and that time must not count as a stall of the node.
        job.advanced();
        Request.Builder request = Request.newBuilder()
                .setSnapshotRead(SnapshotRead.newBuilder()
                        .setIndex(snapshot.getIndex())
                        .setTerm(snapshot.getTerm())
                        .setOffset(offset)
                        .setMaxBytes(PART_BYTES));
        while (true) {
            Outcome outcome = ask(request, () -> showWork());
            Part part = new Part(
                    outcome.response().getSnapshotRead(), outcome.body().toByteArray());
            if (!continues(part, snapshot, offset)) {
                throw new Failure(
                                ErrorCode.CORRUPT,
                                node + " sent data that does not match its snapshot")
                        .withDetails(List.of("received " + part.bytes.length + " bytes at offset "
                                + offset + "; the snapshot has " + snapshot.getBytes()
                                + " bytes"))
                        .withNext(ANOTHER_NODE);
            }
            if (part.bytes.length > 0 || isFinished(part.snapshot)) {
                job.advanced();
                return part;
            }
            watchWork();
            job.awaitRetry(new Failure(ErrorCode.BUSY, node + " is writing a snapshot"));
        }
    }

    /** Returns whether a part is a possible answer to a read of this snapshot at this offset. */
    private static boolean continues(Part part, SnapshotInfo asked, long offset) {
        SnapshotInfo read = part.snapshot;
        boolean same = isFinished(asked)
                ? read.equals(asked)
                : read.getIndex() == asked.getIndex() && read.getTerm() == asked.getTerm();
        long left = read.getBytes() - offset;
        return same
                && (!isFinished(read)
                        || (part.bytes.length <= left && (part.bytes.length > 0 || left == 0)));
    }

    /** Asks for a part of a replay. The time since the last part does not count as a stall. */
    Outcome askForPart(Request.Builder request) {
        job.advanced();
        try {
            return ask(request);
        } catch (Failure e) {
            throw e.code() == ErrorCode.NOT_FOUND ? e.withNext("run this command again") : e;
        }
    }

    private Outcome ask(Request.Builder request) {
        return ask(request, () -> {});
    }

    /** Sends a request, with retries. Runs {@code onBusy} after each BUSY answer. */
    private Outcome ask(Request.Builder request, Runnable onBusy) {
        while (true) {
            Outcome outcome = attempt(request, job.requestTimeout(Globals.REQUEST_TIMEOUT));
            if (outcome.ok()) {
                return outcome;
            }
            if (outcome.code() == ErrorCode.BUSY) {
                onBusy.run();
            }
            job.awaitRetry(failure(outcome));
        }
    }

    /** Sends a request, and throws any failure that a retry cannot cure. */
    private Outcome attempt(Request.Builder request, Duration timeout) {
        Outcome outcome = probe.client().ask(node, request.build(), timeout);
        if (outcome.ok()
                || outcome.code() == ErrorCode.BUSY
                || outcome.code() == ErrorCode.UNREACHABLE) {
            return outcome;
        }
        throw failure(outcome);
    }

    /** Builds a failure that names the node and omits the endpoints that were not contacted. */
    private Failure failure(Outcome outcome) {
        Failure failure = Failure.of(outcome);
        String message = String.valueOf(failure.getMessage());
        return new Failure(
                        failure.code(),
                        Phrases.about(node, message),
                        failure.endpoints().stream()
                                .filter(each -> !each.cause().isEmpty())
                                .toList())
                .withDetails(failure.details())
                .withNext(failure.next());
    }
}
