package io.raftd.raft;

import io.raftd.raft.Message.AppendEntries;
import io.raftd.raft.Message.AppendReply;
import io.raftd.raft.Message.InstallSnapshot;

import org.jspecify.annotations.Nullable;

/**
 * Detects that this replica and another one have incompatible histories. The symptoms are two
 * leaders in one term, two different entries with the same index and term, or a committed entry
 * that the leader lacks.
 *
 * <p>Raft rules these out unless a replica loses durable state. That happens when a data directory
 * is restored from an older copy: the replica may then vote twice in one term.
 *
 * <p>This replica cannot know which history is right. It keeps its own and ignores the other
 * replica for the rest of the term. No entry is overwritten, and a diverged leader cannot count
 * this replica towards a quorum.
 */
final class DivergenceDetector {
    /**
     * How long a divergence is reported after the other replica's last message, in election
     * timeouts.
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

    /** Returns whether to ignore a message of the current term because its sender has diverged. */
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
     * an acknowledged index beyond the end of the leader's log. This can happen if the leader was
     * restored from an older copy and then won the same term again.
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
     * Returns whether the given entry is incompatible with the local entry at its index. Different
     * terms are incompatible only if the local entry is committed. With equal terms, the checksums
     * must match. Checksums are chained, so this also compares all earlier entries.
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

    /** Records a divergence at {@code index} and returns true. A null index just returns false. */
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
