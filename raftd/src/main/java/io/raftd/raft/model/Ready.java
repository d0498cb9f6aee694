package io.raftd.raft.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The work that the consensus core hands to its caller at the end of a turn of the event loop.
 *
 * <p>The caller may carry out all parts concurrently. The core itself holds back anything that
 * depends on a write until {@link io.raftd.raft.Raft#persisted} reports the write as durable.
 *
 * @param messages the messages to send now, in order
 * @param write the data to make durable after all earlier writes, or null
 * @param committed the entries to apply, in order and exactly once. They continue from the previous
 *     batch.
 * @param reads the results of read requests
 * @param fetches the log entries to read from disk
 * @param chunkReads the snapshot chunks to read from disk
 * @param chunk a received snapshot chunk to store, or null. No further chunk follows until the
 *     caller has called {@link io.raftd.raft.Raft#staged}.
 * @param events the events to record, in order
 */
public record Ready(
        List<Message> messages,
        @Nullable Write write,
        List<Entry> committed,
        List<ReadGrant> reads,
        List<Fetch> fetches,
        List<ChunkRead> chunkReads,
        @Nullable Chunk chunk,
        List<Event> events) {
    /**
     * The result of a read request.
     *
     * @param read the id passed to {@link io.raftd.raft.Raft#readIndex}
     * @param index the index up to which the log must be applied before the read is served. Null
     *     means that no leader could confirm the read, and the caller must retry.
     */
    public record ReadGrant(long read, @Nullable Long index) {}

    /** A request to read up to {@code maxBytes} of a snapshot, for sending to {@code peer}. */
    public record ChunkRead(ReplicaId peer, Snapshot snapshot, long offset, int maxBytes) {}

    /**
     * A snapshot chunk from the leader. The leader sends an empty chunk to ask how many bytes of
     * the snapshot this replica has stored.
     *
     * @param priorDigest see {@link Message.InstallSnapshot}
     */
    public record Chunk(Snapshot snapshot, long offset, byte[] bytes, long priorDigest) {}
}
