package io.raftd.raft;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.AppendReply;
import io.raftd.raft.model.Message.InstallSnapshot;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.SnapshotPoint;

import org.jspecify.annotations.Nullable;

/**
 * Detects when this replica and a peer have diverged, meaning that their histories are
 * incompatible. There are three symptoms: two leaders in one term, two different entries with the
 * same index and term, and a committed entry missing from the leader's log.
 *
 * <p>Raft rules out divergence unless a replica loses durable state. For example, a replica whose
 * data directory was restored from an older copy may vote twice in one term.
 *
 * <p>This replica cannot know which history is right. It keeps its own log and ignores the peer for
 * the rest of the term. As a result, no entry is overwritten, and a diverged leader cannot count
 * this replica towards a quorum.
 */
final class DivergenceDetector {
    /**
     * {@link #isPresent} stays true for this many election timeouts after the diverged peer's last
     * message.
     */
    private static final int REPORT_TIMEOUTS = 10;

    private final Raft raft;

    /** The replica that most recently showed a different history, or null. */
    private @Nullable ReplicaId other;

    /** The term in which {@link #other} is ignored. */
    private long term;
    /** When the last message from {@link #other} arrived, in ns. */
    private long heardAt;

    DivergenceDetector(Raft raft) {
        this.raft = raft;
    }

    /** Returns whether a diverged replica has sent a message recently. */
    boolean isPresent() {
        return other != null
                && raft.now() - heardAt < REPORT_TIMEOUTS * raft.settings().electionTimeout();
    }

    /**
     * Returns whether to ignore the message because its sender has diverged. The message must be
     * from the current term.
     */
    boolean excludes(AppendEntries m) {
        return isKnown(m) || isSecondLeader(m) || report(m, firstDifference(m));
    }

    /** Returns whether to ignore a snapshot because its sender has diverged. */
    boolean excludes(InstallSnapshot m) {
        SnapshotPoint end = m.snapshot().point();
        boolean differs = differs(end.index(), end.term(), end.chain());
        return isKnown(m) || isSecondLeader(m) || report(m, differs ? end.index() : null);
    }

    /**
     * Returns whether to ignore a follower's reply because the logs have diverged. The symptom is
     * that the follower acknowledges an index beyond the end of the leader's log. This can happen
     * if the leader was restored from an older copy and then won the same term again.
     */
    boolean excludes(AppendReply m) {
        return isKnown(m) || m.match() > raft.log().lastIndex() && report(m, m.match());
    }

    private boolean isKnown(Message m) {
        boolean known = m.from().equals(other) && m.term() == term;
        heardAt = known ? raft.now() : heardAt;
        return known;
    }

    private boolean isSecondLeader(Message m) {
        ReplicaId first = raft.leader();
        return first != null && !first.equals(m.from()) && report(m, 0L);
    }

    /** Returns the first index at which the message is incompatible with the local log, or null. */
    private @Nullable Long firstDifference(AppendEntries m) {
        if (differs(m.prevIndex(), m.prevTerm(), m.previousCrc())) {
            return m.prevIndex();
        }
        RaftLog log = raft.log();
        for (Entry e : m.entries()) {
            if (e.index() > log.lastIndex()) {
                return null;
            }
            if (differs(e.index(), e.term(), e.crc())) {
                return e.index();
            }
            if (e.index() >= log.firstIndex() && log.term(e.index()) != e.term()) {
                return null;
            }
        }
        return null;
    }

    /**
     * Returns whether a peer's entry is incompatible with the local entry at the same index. If the
     * terms differ, the entries are incompatible only if the local entry is committed. If the terms
     * are equal, the checksums must match. Each checksum covers the previous checksum, so the
     * comparison extends to all earlier entries.
     */
    private boolean differs(long index, long entryTerm, @Nullable Integer crc) {
        RaftLog log = raft.log();
        if (index < log.firstIndex() || index > log.lastIndex()) {
            return false;
        }
        if (log.term(index) != entryTerm) {
            return index <= raft.commit();
        }
        Integer own = log.crc(index);
        return own != null && crc != null && !own.equals(crc);
    }

    /**
     * Records a divergence at {@code index} and returns true. If {@code index} is null, records
     * nothing and returns false.
     */
    private boolean report(Message m, @Nullable Long index) {
        if (index == null) {
            return false;
        }
        other = m.from();
        term = m.term();
        heardAt = raft.now();
        raft.outbox().event(new Event.Diverged(term, m.from(), index));
        return true;
    }
}
