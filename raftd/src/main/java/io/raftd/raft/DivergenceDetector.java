package io.raftd.raft;

import io.raftd.raft.Message.AppendEntries;
import io.raftd.raft.Message.AppendReply;
import io.raftd.raft.Message.InstallSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * Notices that this replica and another hold two histories that exclude each other: two leaders in
 * one term, two entries of one index and term, or a committed entry that the leader lacks. Raft
 * rules all of that out as long as no replica forgets what it promised. One does when its directory
 * is put back from an older copy: it may vote twice in a term.
 *
 * <p>Which history is the right one cannot be known here. So this replica keeps its own, and
 * ignores that leader for the rest of the term: no entry is replaced, and the leader cannot count
 * this replica for anything.
 */
final class DivergenceDetector {
    /** It is reported for so many election timeouts after the last message of that replica. */
    private static final int TIMEOUTS = 10;

    private final Raft raft;

    /** The replica that was last found to hold another history, and its term. */
    private @Nullable ReplicaId other;

    private long term;
    /** When it was last heard, in ns. */
    private long heardAt;

    DivergenceDetector(Raft raft) {
        this.raft = raft;
    }

    /** A replica that holds another history was heard a short time ago. */
    boolean isPresent() {
        return other != null
                && raft.now() - heardAt < TIMEOUTS * raft.settings().electionTimeout();
    }

    /** True when the message must be ignored; {@code m} is of this replica's term. */
    boolean excludes(AppendEntries m) {
        return isKnown(m) || isSecondLeader(m) || report(m, firstDifference(m));
    }

    /** The same for a snapshot, which ends with an entry. */
    boolean excludes(InstallSnapshot m) {
        SnapshotPoint end = m.snapshot().point();
        boolean differs = differs(end.index(), end.term(), end.chain());
        return isKnown(m) || isSecondLeader(m) || report(m, differs ? end.index() : null);
    }

    /**
     * The same for an answer to this leader. It says that the logs agree up to an index that this
     * log does not have if this replica led the same term before, and was put back since.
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

    /** Where the message and this log exclude each other; null when nowhere. */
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
     * A committed entry is of the same term everywhere, and an entry of the same index and term is
     * the same entry, with all before it: each checksum covers the one before.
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
