package io.raftd.raft;

import io.raftd.raft.model.Snapshot;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot transfer to one peer (Raft dissertation 5.3). The leader streams chunks until a window
 * of them is unacknowledged, and the peer answers each with its offset, the number of bytes that it
 * has.
 *
 * <p>Each message says how far the leader has sent, and the answer repeats that. If the offset is
 * lower, chunks were lost. The leader then goes back, and probes with single chunks until the peer
 * has all that was sent.
 *
 * <p>If the peer gets the bytes from an operator's file, the leader sends only empty chunks.
 */
final class Installation {
    /** On a fast link, a chunk is this fraction of the window. */
    private static final int CHUNKS_IN_WINDOW = 8;

    private final Snapshot snapshot;

    /** Whether an operator requested the transfer. */
    private final boolean wanted;

    /** Until when the leader waits for the peer's file, in ns, or null if it sends the bytes. */
    private @Nullable Long lapsesAt;

    private long offset;

    /** The offset of the next chunk to send. */
    private long next;

    private boolean probing = true;

    /** Whether a chunk is being read from disk. */
    private boolean reading;

    /** Whether the peer has reported its offset since the last {@link #isStuck} call. */
    private boolean moved;

    /** The bytes that the peer has confirmed since that call, and between the two last calls. */
    private long bytesSinceTick;

    private long bytesInTick;

    Installation(Snapshot snapshot, boolean wanted) {
        this.snapshot = snapshot;
        this.wanted = wanted;
    }

    /** Returns the installation of a file, which lapses at a time in ns unless it is renewed. */
    static Installation ofFile(Snapshot snapshot, long lapsesAt) {
        Installation i = new Installation(snapshot, true);
        i.renew(lapsesAt);
        return i;
    }

    boolean isFromFile() {
        return lapsesAt != null;
    }

    void renew(long until) {
        lapsesAt = until;
    }

    boolean hasLapsed(long now) {
        return lapsesAt != null && now - lapsesAt >= 0;
    }

    /**
     * Returns whether the transfer is no longer needed. One that an operator requested runs
     * alongside normal replication, and ends when either has reached the snapshot's index.
     *
     * @param reached whether the leader's log contains the peer's next entry
     */
    boolean isOver(long match, boolean reached) {
        return wanted ? match >= snapshot.index() : reached;
    }

    Snapshot snapshot() {
        return snapshot;
    }

    /** Returns the number of bytes that the peer has received. */
    long offset() {
        return offset;
    }

    long next() {
        return next;
    }

    /** Records the peer's answer to the message that had sent {@code sent} bytes. */
    void reached(long bytes, long sent) {
        moved = true;
        bytesSinceTick += Math.max(0, Math.min(bytes, next) - offset);
        if (bytes < sent && (!probing || sent <= next)) {
            offset = bytes;
            next = bytes;
            probing = true;
        } else if (bytes >= sent) {
            offset = Math.max(offset, bytes);
            probing &= offset < next;
            next = Math.max(next, offset);
        }
    }

    /**
     * Returns whether the caller should read the chunk at {@link #next}, and notes that it does.
     */
    boolean beginRead(int windowBytes) {
        boolean due = !reading
                && !isFromFile()
                && next - offset < (probing ? 1 : windowBytes)
                && (next < snapshot.bytes() || snapshot.isFollowedByHistory());
        reading |= due;
        return due;
    }

    /**
     * Returns the size of the next chunk. Large chunks cost both nodes fewer turns, but on a slow
     * link their rare answers would look like a stall. So they need a pace of one per heartbeat.
     */
    int chunkBytes(Settings settings) {
        int large = Math.max(settings.chunkBytes(), settings.windowBytes() / CHUNKS_IN_WINDOW);
        return bytesInTick >= large ? large : settings.chunkBytes();
    }

    /** Records that the attempt to read a chunk from disk has completed or failed. */
    void read() {
        reading = false;
    }

    void sent(int bytes) {
        next += bytes;
    }

    /**
     * Returns true if no chunk is being read and the peer has not reported its offset since the
     * last call.
     */
    boolean isStuck() {
        boolean stuck = !moved && !reading;
        moved = false;
        bytesInTick = bytesSinceTick;
        bytesSinceTick = 0;
        return stuck;
    }
}
