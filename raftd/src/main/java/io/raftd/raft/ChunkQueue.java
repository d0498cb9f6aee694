package io.raftd.raft;

import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.InstallSnapshot;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.Snapshot;

import java.util.ArrayDeque;

/** The snapshot chunks that a follower has received, and stores one after the other. */
final class ChunkQueue {
    private final Raft raft;

    /** The first chunk is being stored, or has completed a snapshot that is being verified. */
    private final ArrayDeque<InstallSnapshot> chunks = new ArrayDeque<>();

    ChunkQueue(Raft raft) {
        this.raft = raft;
    }

    /**
     * Queues a chunk. Behind others, an empty one is dropped, and so is one beyond the window. The
     * leader notices what is missing.
     */
    void add(InstallSnapshot m) {
        long queued = chunks.stream().skip(1).mapToLong(c -> c.bytes().length).sum();
        if (chunks.isEmpty()) {
            chunks.add(m);
            stage(m);
        } else if (m.bytes().length > 0 && queued < raft.settings().windowBytes()) {
            chunks.add(m);
        }
    }

    /** Tells the sender of the first chunk how many bytes are stored, and goes on. */
    void staged(long bytes) {
        InstallSnapshot done = chunks.remove();
        if (done.term() == raft.term()) {
            answer(done, bytes, false);
        }
        chunks.removeIf(m -> m.term() != raft.term() || m.snapshot().index() <= raft.commit());
        if (!chunks.isEmpty()) {
            stage(chunks.element());
        }
    }

    void clear() {
        chunks.clear();
    }

    void answer(InstallSnapshot m, long bytes, boolean complete) {
        Snapshot snapshot = m.snapshot();
        raft.outbox()
                .send(new Message.InstallReply(
                        raft.self(),
                        m.from(),
                        raft.term(),
                        snapshot.index(),
                        snapshot.term(),
                        bytes,
                        m.sent(),
                        complete));
    }

    private void stage(InstallSnapshot m) {
        raft.outbox().stage(new Ready.Chunk(m.snapshot(), m.offset(), m.bytes(), m.priorDigest()));
    }
}
