package io.raftd.raft;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Snapshot;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An operator's demand that a peer replace its state with the leader's snapshot, although it could
 * go on from its log.
 *
 * <p>A follower installs only a snapshot that is ahead of its commit index, so its state never goes
 * back. The leader therefore appends a barrier entry, and hides from this peer that the barrier is
 * committed. The peer goes on storing entries and voting. The leader takes a snapshot that includes
 * the barrier, and sends it like any other.
 *
 * @param barrier the index of the barrier entry
 * @param priorDigest the digest of the leader's state just before the barrier, or 0 until the
 *     leader gets there. The peer is held at the same entry, so it learns from this digest whether
 *     its own state was right.
 * @param deadline when the demand lapses unless the operator repeats it, in ns
 * @param installed the snapshot that the peer has installed, or null until then
 */
public record ForcedInstall(
        long barrier,
        long priorDigest,
        long deadline,
        @Nullable Snapshot installed) {
    /** For how long a demand holds a peer back without being repeated, in ns. */
    public static final long DURATION = 10_000_000_000L;

    /** The payload of a barrier. It is the version of no {@link ElectionResult}. */
    static byte[] barrierPayload() {
        return new byte[] {0};
    }

    public static boolean isBarrier(Entry entry) {
        return entry.type() == EntryType.NOOP && Arrays.equals(entry.payload(), barrierPayload());
    }
}
