package io.raftd.sim;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;

/** Checks each outgoing message of a simulated node against the sender's durable state. */
final class MessageInvariants {
    private final Invariants invariants;

    MessageInvariants(Invariants invariants) {
        this.invariants = invariants;
    }

    private HardState disk(Message m) {
        return invariants.watch(m.from()).durableState().hardState();
    }

    /**
     * Fails if the sender has lost its log. Such a node must not vote or campaign, because it could
     * help to elect a leader that lacks committed entries.
     */
    private void checkMayVote(Message m) {
        Violation.unless(
                !invariants.watch(m.from()).durableState().isRebuilding(),
                "Durability: %s has lost its log, and sends %s",
                m.from(),
                m);
    }

    void check(Message message) {
        switch (message) {
            case Message.PreVote m -> checkMayVote(m);
            case Message.PreVoteReply m -> {
                if (m.reason().granted()) {
                    checkMayVote(m);
                }
                invariants.elections().preVoteAnswered(m);
            }
            case Message.RequestVote m -> {
                checkMayVote(m);
                invariants.elections().voteRequested(m, disk(m));
            }
            case Message.VoteReply m -> {
                if (m.reason().granted()) {
                    checkMayVote(m);
                    invariants.elections().votes(m.from(), m.term(), m.to(), disk(m));
                }
            }
            case Message.AppendEntries m -> appendEntries(m);
            case Message.AppendReply m -> appendReply(m);
            case Message.InstallSnapshot _, Message.LogEnd _ ->
                invariants.entryTree().leads(message.term(), message.from());
            case Message.SnapshotOffer _ -> {}
            case Message.AppendRejected _, Message.InstallReply _, Message.TimeoutNow _ -> {}
            case Message.ReadIndexRequest _, Message.ReadIndexReply _, Message.LogLost _ -> {}
        }
    }

    private void appendEntries(Message.AppendEntries m) {
        EntryTree entryTree = invariants.entryTree();
        entryTree.leads(m.term(), m.from());
        long next = m.prevIndex() + 1;
        for (Entry entry : m.entries()) {
            Violation.unless(
                    entry.index() == next++,
                    "%s sends entries with a gap before %s",
                    m.from(),
                    entry);
            if (entryTree.hasPredecessor(entry) || isOnDisk(m.from(), entry.index() - 1)) {
                entryTree.seen(m.from(), entry);
            }
        }
    }

    /**
     * Returns whether the entry at {@code index} is on the leader's disk.
     *
     * <p>The simulator learns of an entry only when the entry is stored or sent. It can check a
     * sent entry only if it knows the preceding entry. The preceding entry may be unsent, because a
     * leader does not send entries that might be too new for a peer's software version.
     * {@link #appendEntries} therefore asks whether the preceding entry was stored.
     */
    private boolean isOnDisk(ReplicaId leader, long index) {
        return index <= invariants.watch(leader).durableState().lastIndex();
    }

    private void appendReply(Message.AppendReply m) {
        DurableState disk = invariants.watch(m.from()).durableState();
        Violation.unless(
                m.match() <= disk.lastIndex(),
                "Durability: %s acknowledges %d, but has only %d on its disk",
                m.from(),
                m.match(),
                disk.lastIndex());
    }
}
