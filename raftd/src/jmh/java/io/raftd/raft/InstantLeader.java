package io.raftd.raft;

import io.raftd.raft.model.Fetch;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.AppendReply;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Message.RequestVote;
import io.raftd.raft.model.Message.VoteReply;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.StoredState;
import io.raftd.raft.model.VoteReason;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Drives a leader's consensus core for benchmarks, one turn (event loop iteration) at a time. The
 * simulated disk and followers always respond by the next turn. The clock advances only 10
 * microseconds per turn. As in a real leader under load, few turns therefore send a heartbeat.
 */
final class InstantLeader {
    static final long TURN = 10_000;
    static final Settings SETTINGS = Settings.of(1_000_000_000, 100_000_000);

    /** The maximum number of turns to wait for the election to finish. */
    private static final int TURNS = 10;

    private final Raft raft;
    private long now;
    private Ready last;

    /** Creates an elected leader whose first entry is committed. */
    InstantLeader() {
        StoredState stored =
                new StoredState(HardState.NONE, null, LogSummary.of(ThreeVoters.GENESIS));
        raft = new Raft(ThreeVoters.N1, SETTINGS, new SplittableRandom(1)::nextLong, stored, now);
        now = 2 * SETTINGS.electionTimeout();
        raft.advance(now, 0);
        last = raft.ready(true);
        for (int i = 0; i < TURNS && !raft.canPropose(); i++) {
            turn(List.of());
        }
        turn(List.of());
        turn(List.of());
        check(0);
    }

    /**
     * Completes the previous turn's disk write and answers that turn's messages. Then proposes the
     * commands, if any.
     */
    Ready turn(List<byte[]> commands) {
        now += TURN;
        raft.advance(now, now / 1_000_000);
        if (last.write() != null) {
            raft.persisted(last.write().id());
        }
        // The core asks to read the first entry from disk. Without an answer, the core would apply
        // nothing and would keep all entries in memory.
        for (Fetch f : last.fetches()) {
            raft.fetched(f, List.of(ThreeVoters.GENESIS));
        }
        for (Message m : last.messages()) {
            raft.step(answer(m));
        }
        if (!commands.isEmpty()) {
            raft.propose(commands);
        }
        last = raft.ready(true);
        return last;
    }

    private static Message answer(Message m) {
        if (m instanceof AppendEntries a) {
            long match = a.prevIndex() + a.entries().size();
            return new AppendReply(
                    a.to(),
                    a.from(),
                    a.term(),
                    match,
                    a.round(),
                    false,
                    AppendReply.DEFAULT_PRIORITY);
        }
        if (m instanceof PreVote p) {
            return new PreVoteReply(p.to(), p.from(), p.term() - 1, p.term(), VoteReason.GRANTED);
        }
        if (m instanceof RequestVote v) {
            return new VoteReply(v.to(), v.from(), v.term(), VoteReason.GRANTED);
        }
        throw new IllegalStateException("no answer to " + m);
    }

    /**
     * Checks that the last {@code proposed} entries are uncommitted, and that all earlier entries
     * are committed.
     */
    void check(int proposed) {
        if (!raft.canPropose() || raft.commit() != raft.lastIndex() - proposed) {
            throw new IllegalStateException(raft.roleName() + " with commitIndex " + raft.commit()
                    + ", lastIndex " + raft.lastIndex());
        }
    }
}
