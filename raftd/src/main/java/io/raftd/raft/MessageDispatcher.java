package io.raftd.raft;

import io.raftd.raft.LeaderReads.Reader;
import io.raftd.raft.Role.Candidate;
import io.raftd.raft.Role.Follower;
import io.raftd.raft.Role.PreCandidate;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.AppendReply;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.Message.RequestVote;
import io.raftd.raft.model.Ready.ReadGrant;

/**
 * Routes each incoming Raft message to the handler for the replica's current role.
 *
 * <p>If a message has a higher term, {@link Raft#step} adopts that term before calling this class.
 * The only exceptions are requests for votes and pre-votes. When such a request reaches this class,
 * its term may still be higher than the replica's term.
 */
final class MessageDispatcher {
    private final Raft raft;

    MessageDispatcher(Raft raft) {
        this.raft = raft;
    }

    /** Returns false if the message was ignored or rejected. */
    boolean dispatch(Message message) {
        return switch (message) {
            case AppendEntries m -> raft.replication().receive(m);
            case AppendReply m ->
                raft.role() instanceof Leader l && m.term() == raft.term() && l.matched(m);
            case Message.AppendRejected m ->
                raft.role() instanceof Leader l && m.term() == raft.term() && l.rejected(m);
            case Message.ReadIndexRequest m -> readIndexRequest(m);
            case Message.ReadIndexReply m -> readIndexReply(m);
            case PreVote m -> {
                raft.election().answer(m);
                yield true;
            }
            case Message.PreVoteReply m ->
                raft.role() instanceof PreCandidate c && raft.election().count(c.tally(), m);
            case RequestVote m -> requestVote(m);
            case Message.VoteReply m ->
                raft.role() instanceof Candidate c && raft.election().count(c.tally(), m);
            case Message.TimeoutNow m -> timeoutNow(m);
            case Message.InstallSnapshot m -> raft.replication().receive(m);
            case Message.InstallReply m ->
                raft.role() instanceof Leader l
                        && m.term() == raft.term()
                        && l.transfers().installing(m);
            case Message.SnapshotOffer m ->
                raft.role() instanceof Leader l
                        && m.term() == raft.term()
                        && l.transfers().offered(m);
            case Message.LogLost m ->
                raft.role() instanceof Leader l && m.term() == raft.term() && l.logLost(m);
            case Message.LogEnd m ->
                raft.role() instanceof Follower f && raft.rebuilding().receive(f, m);
        };
    }

    private boolean requestVote(RequestVote m) {
        if (m.term() > raft.term() && raft.isMember(m.from())) {
            raft.priorities().campaigns(m.from(), m.term(), m.cause());
        }
        raft.election().answer(m);
        return true;
    }

    private boolean timeoutNow(Message.TimeoutNow m) {
        if (m.term() != raft.term()
                || !(raft.role() instanceof Follower)
                || !raft.isMember(m.from()) && !m.from().equals(raft.leader())
                || !raft.configuration().isVoter(raft.self())) {
            return false;
        }
        if (raft.isRebuilding()) {
            return false;
        }
        raft.election().takeOver(m.cause());
        return true;
    }

    private boolean readIndexRequest(Message.ReadIndexRequest m) {
        Reader reader = new Reader(m.from(), m.context());
        if (raft.role() instanceof Leader l && m.term() == raft.term()) {
            l.read(reader);
        } else {
            raft.answer(reader, null);
        }
        return true;
    }

    private boolean readIndexReply(Message.ReadIndexReply m) {
        if (!(raft.role() instanceof Follower f)
                || m.term() != raft.term()
                || !m.from().equals(f.leader())
                || !raft.hasAsked(m.context())) {
            return false;
        }
        if (m.index() != null) {
            raft.commitTo(Math.max(raft.commit(), Math.min(m.index(), f.verified)));
        }
        f.settled(m.context()).forEach(read -> raft.outbox().grant(new ReadGrant(read, m.index())));
        return true;
    }
}
