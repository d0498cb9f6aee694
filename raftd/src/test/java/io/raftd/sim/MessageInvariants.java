package io.raftd.sim;

import io.raftd.raft.Entry;
import io.raftd.raft.HardState;
import io.raftd.raft.Message;
import io.raftd.raft.ReplicaId;

/** Checks each outgoing message of a simulated node against the sender's durable state. */
final class MessageInvariants implements Message.Handler<Boolean> {
    private final Invariants invariants;

    MessageInvariants(Invariants invariants) {
        this.invariants = invariants;
    }

    private HardState disk(Message m) {
        return invariants.watch(m.from()).durableState().hardState();
    }

    /** Fails if the sender has lost its log. Its vote could elect a leader that lacks entries. */
    private void checkMayVote(Message m) {
        Violation.unless(
                !invariants.watch(m.from()).durableState().isRebuilding(),
                "Durability: %s has lost its log, and sends %s",
                m.from(),
                m);
    }

    @Override
    public Boolean preVote(Message.PreVote m) {
        checkMayVote(m);
        return true;
    }

    @Override
    public Boolean preVoteReply(Message.PreVoteReply m) {
        if (m.reason().granted()) {
            checkMayVote(m);
        }
        invariants.elections().preVoteAnswered(m);
        return true;
    }

    @Override
    public Boolean requestVote(Message.RequestVote m) {
        checkMayVote(m);
        invariants.elections().voteRequested(m, disk(m));
        return true;
    }

    @Override
    public Boolean voteReply(Message.VoteReply m) {
        if (m.reason().granted()) {
            checkMayVote(m);
            invariants.elections().votes(m.from(), m.term(), m.to(), disk(m));
        }
        return true;
    }

    @Override
    public Boolean appendEntries(Message.AppendEntries m) {
        EntryTree entryTree = invariants.entryTree();
        entryTree.leads(m.term(), m.from());
        long next = m.prevIndex() + 1;
        for (Entry entry : m.entries()) {
            Violation.unless(entry.index() == next++, "%s sends a gap before %s", m.from(), entry);
            if (entryTree.hasPredecessor(entry) || isOnDisk(m.from(), entry.index() - 1)) {
                entryTree.seen(m.from(), entry);
            }
        }
        return true;
    }

    /**
     * Returns whether the leader has stored the entry. The simulator sees an entry only when it is
     * stored or sent. An entry may stay unsent, because a leader withholds entries from peers whose
     * release might not support them.
     */
    private boolean isOnDisk(ReplicaId leader, long index) {
        return index <= invariants.watch(leader).durableState().lastIndex();
    }

    @Override
    public Boolean appendReply(Message.AppendReply m) {
        DurableState disk = invariants.watch(m.from()).durableState();
        Violation.unless(
                m.match() <= disk.lastIndex(),
                "Durability: %s acknowledges %d, but has only %d on its disk",
                m.from(),
                m.match(),
                disk.lastIndex());
        return true;
    }

    @Override
    public Boolean appendRejected(Message.AppendRejected m) {
        return true;
    }

    @Override
    public Boolean installSnapshot(Message.InstallSnapshot m) {
        invariants.entryTree().leads(m.term(), m.from());
        return true;
    }

    @Override
    public Boolean installReply(Message.InstallReply m) {
        return true;
    }

    @Override
    public Boolean timeoutNow(Message.TimeoutNow m) {
        return true;
    }

    @Override
    public Boolean readIndexRequest(Message.ReadIndexRequest m) {
        return true;
    }

    @Override
    public Boolean readIndexReply(Message.ReadIndexReply m) {
        return true;
    }

    @Override
    public Boolean logLost(Message.LogLost m) {
        return true;
    }

    @Override
    public Boolean logEnd(Message.LogEnd m) {
        invariants.entryTree().leads(m.term(), m.from());
        return true;
    }
}
