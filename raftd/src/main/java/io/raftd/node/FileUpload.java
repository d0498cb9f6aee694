package io.raftd.node;

import io.raftd.files.FileProblem;
import io.raftd.names.MemberState;
import io.raftd.node.port.Input.UploadSnapshot;
import io.raftd.node.port.Ports;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.StateTooLarge;
import io.raftd.node.port.UploadStatus;
import io.raftd.node.port.UploadStatus.State;
import io.raftd.node.port.Worker;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Snapshot;
import io.raftd.text.Advice;
import io.raftd.text.Step;
import java.io.IOException;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes a snapshot file from an operator, and offers it to the leader. This class only fills the
 * {@code .part} file of an ordinary transfer, and never installs it. The {@link SnapshotReceiver}
 * does that when a leader's message names the snapshot, which {@link FileConfirmations} allows.
 *
 * <p>While an upload lasts, the node drops the chunks of other snapshots, because they would
 * replace the file. So an upload that gets nowhere lapses. A whole file is kept for as long as the
 * node has no leader to ask, such as a node that waits to be added.
 */
final class FileUpload {
    /** The time without a request after which an upload lapses, in ns. */
    static final long PATIENCE = 10_000_000_000L;

    private static final Advice DAMAGED =
            Advice.of("the stored copy does not match the uploaded file");

    private final String node;
    private final Ports ports;
    private final SnapshotStore snapshots;
    private final Worker worker;
    private final long offerInterval;

    /** Both are null until the node belongs to a cluster. */
    private @Nullable Raft raft;

    private @Nullable UUID cluster;

    /** The file of the upload, or null if there is none or it has ended. */
    private @Nullable Snapshot file;

    /** Why the latest upload has failed, or null. */
    private @Nullable Failure failure;

    private long stored;

    /** Whether a node without a cluster has verified the file. */
    private boolean kept;

    /** Whether the background thread has a job of this class. */
    private boolean working;

    private long renewedAt;
    private long offerAt;

    private record Failure(Snapshot file, Advice why) {}

    /** {@code uploaded} is the verified file that the node has found at its start, or null. */
    FileUpload(
            String node, @Nullable Snapshot uploaded, Ports ports, long offerInterval, long now) {
        this.node = node;
        this.ports = ports;
        snapshots = ports.snapshots();
        worker = ports.worker(ports.background());
        this.offerInterval = offerInterval;
        file = uploaded;
        stored = file == null ? 0 : file.bytes();
        kept = file != null;
        renewedAt = now;
        offerAt = now;
    }

    void enter(UUID id, Raft core) {
        cluster = id;
        raft = core;
    }

    /** Deletes another cluster's file, which the node may have got while it had no cluster. */
    void discardForeign(UUID own, Consumer<String> problems) {
        Snapshot held = file;
        worker.run(
                () -> snapshots.discardForeign(own),
                found -> {
                    if (found && held != null) {
                        failed(held, Advice.of("it does not come from cluster " + own));
                    }
                },
                cause -> problems.accept(
                        "cannot delete a snapshot file that belongs to another cluster: "
                                + FileProblem.reason(cause)));
    }

    /** Answers a request. {@code state} is that of the node as long as it has no cluster. */
    void take(UploadSnapshot request, MemberState state, long now) {
        Snapshot wanted = request.file();
        if (cluster == null && state != MemberState.WAITING) {
            String problem = node + " cannot accept a snapshot file while its state is '"
                    + state.word() + "'";
            request.reply().refused(new Refusal(Reason.UNSAFE, problem, Step.run("doctor")));
        } else if (cluster != null && !cluster.equals(request.cluster())) {
            request.reply().refused(FileConfirmations.foreign(request.cluster(), cluster));
        } else if (isReached(wanted)) {
            request.reply().done(new UploadStatus(State.REACHED, 0, null));
        } else {
            switch (request.step()) {
                case PLAN -> request.reply().done(status(wanted));
                case BEGIN -> begin(request, now);
                case CONTINUE -> proceed(request, now);
            }
        }
    }

    private void begin(UploadSnapshot request, long now) {
        if (!request.file().equals(file)) {
            if (working) {
                request.reply()
                        .refused(new Refusal(
                                Reason.BUSY, node + " is already receiving another file"));
                return;
            }
            file = request.file();
            failure = null;
            stored = 0;
            kept = false;
        }
        proceed(request, now);
    }

    private void proceed(UploadSnapshot request, long now) {
        Snapshot wanted = request.file();
        if (!wanted.equals(file)) {
            request.reply().refused(whyEnded(wanted));
            return;
        }
        renewedAt = now;
        if (working || isWhole()) {
            request.reply().done(status(wanted));
            return;
        }
        working = true;
        worker.run(() -> store(request), bytes -> stored(request, bytes), cause -> {
            working = false;
            failed(wanted, cause);
            request.reply().refused(whyEnded(wanted));
        });
    }

    private long store(UploadSnapshot request) throws IOException {
        long here = snapshots.staged(request.file());
        return request.bytes().length > 0 && request.offset() == here
                ? snapshots.stageUpload(request.file(), here, request.bytes(), ports.machine())
                : here;
    }

    private void stored(UploadSnapshot request, long bytes) {
        working = false;
        stored = bytes;
        if (isWhole()) {
            long term = raft == null ? 0 : raft.term();
            ports.events()
                    .accept(new Event.SnapshotUploaded(
                            term, request.reply().caller(), request.file()));
            if (raft == null) {
                keep(request.file(), request.cluster());
            }
        }
        request.reply().done(status(request.file()));
    }

    /** Verifies the file at once, because it may be long until a leader asks for it. */
    private void keep(Snapshot whole, UUID of) {
        working = true;
        worker.run(
                () -> {
                    try {
                        return snapshots.keepStaged(whole, of, ports.machine());
                    } catch (StateTooLarge e) {
                        throw new IOException(e.getMessage(), e);
                    }
                },
                intact -> {
                    working = false;
                    kept = intact;
                    if (!intact) {
                        failed(whole, DAMAGED);
                    }
                },
                cause -> {
                    working = false;
                    failed(whole, cause);
                });
    }

    private UploadStatus status(Snapshot wanted) {
        if (!wanted.equals(file)) {
            return new UploadStatus(State.RECEIVING, 0, null);
        }
        State state = kept && raft == null ? State.KEPT : State.RECEIVING;
        return new UploadStatus(state, stored, snapshots.work());
    }

    private Refusal whyEnded(Snapshot wanted) {
        return failure != null && failure.file.equals(wanted)
                ? new Refusal(Reason.FAILED, failure.why.within(node + " cannot use the file"))
                : new Refusal(Reason.NOT_FOUND, node + " is no longer waiting for this upload");
    }

    private boolean isWhole() {
        return file != null && stored >= file.bytes();
    }

    private boolean isReached(Snapshot snapshot) {
        return raft != null && snapshot.index() <= raft.commit();
    }

    /** Returns whether a chunk of this snapshot would replace the file. */
    boolean excludes(Snapshot incoming) {
        return file != null && !file.equals(incoming);
    }

    /** Notes how many bytes the receiver has found. It discards a whole file that is damaged. */
    void found(Snapshot incoming, long bytes) {
        if (isWhole() && bytes < incoming.bytes()) {
            failed(incoming, DAMAGED);
        }
    }

    /** Ends the upload if this snapshot is its file, so that the leader can send its own. */
    void failed(Snapshot incoming, IOException cause) {
        failed(
                incoming,
                cause.getCause() instanceof StateTooLarge heap
                        ? heap.advice()
                        : Advice.of(FileProblem.reason(cause)));
    }

    private void failed(Snapshot incoming, Advice why) {
        if (incoming.equals(file)) {
            failure = new Failure(incoming, why);
            file = null;
        }
    }

    /**
     * Repeats the offer, or ends the upload.
     *
     * @param receiving whether the receiver is at work, which for a whole file is its installation
     */
    void turn(boolean receiving, long now) {
        if (file == null) {
            return;
        }
        if (working || isWhole() && (receiving || raft == null || raft.leader() == null)) {
            renewedAt = now;
        }
        if (isReached(file) || now - renewedAt >= PATIENCE) {
            file = null;
        } else if (raft != null && now - offerAt >= 0 && raft.offerFile(file)) {
            offerAt = now + offerInterval;
        }
    }
}
