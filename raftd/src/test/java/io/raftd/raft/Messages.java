package io.raftd.raft;

import static io.raftd.raft.PlainMessages.appendEntries;
import static io.raftd.raft.PlainMessages.appendReply;

import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.AppendReply;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.Message.RequestVote;

/** Builds Raft messages for tests from node names and the sender's log. */
final class Messages {
    private Messages() {}

    static PreVote preVote(String from, String to, long term, TermLog log) {
        return new PreVote(
                TestCluster.id(from), TestCluster.id(to), term, log.last(), log.lastTerm());
    }

    /**
     * Returns a vote request that is marked as part of a leadership transfer. Voters may grant such
     * a request even while they have a live leader.
     */
    static RequestVote requestVote(String from, String to, long term, TermLog log) {
        return PlainMessages.requestVote(
                TestCluster.id(from), TestCluster.id(to), term, log.last(), log.lastTerm(), true);
    }

    /** Returns an AppendEntries with all entries after index {@code prev}. */
    static AppendEntries append(
            String from, String to, long term, long prev, TermLog log, long commit) {
        return append(from, to, term, prev, log.last(), log, commit);
    }

    /** Returns an AppendEntries with the entries after {@code prev}, up to {@code last}. */
    static AppendEntries append(
            String from, String to, long term, long prev, long last, TermLog log, long commit) {
        return appendEntries(
                TestCluster.id(from),
                TestCluster.id(to),
                term,
                prev,
                log.term(prev),
                commit,
                0,
                0,
                log.slice(prev + 1, last));
    }

    static AppendReply reply(String from, String to, long term, long match) {
        return appendReply(TestCluster.id(from), TestCluster.id(to), term, match, 0);
    }
}
