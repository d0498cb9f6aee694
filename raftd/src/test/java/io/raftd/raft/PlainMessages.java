package io.raftd.raft;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.AppendReply;
import io.raftd.raft.model.Message.RequestVote;
import io.raftd.raft.model.Message.TimeoutNow;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.TransferCause;

import java.util.List;

/** Builds Raft messages without the fields that most tests do not care about. */
public final class PlainMessages {
    private PlainMessages() {}

    public static RequestVote requestVote(
            ReplicaId from,
            ReplicaId to,
            long term,
            long lastIndex,
            long lastTerm,
            boolean transfer) {
        return new RequestVote(from, to, term, lastIndex, lastTerm, transfer, TransferCause.OTHER);
    }

    /** Returns a message for a receiver that is not known to have acknowledged anything. */
    public static AppendEntries appendEntries(
            ReplicaId from,
            ReplicaId to,
            long term,
            long prevIndex,
            long prevTerm,
            long commit,
            long round,
            long timeMs,
            List<Entry> entries) {
        return new AppendEntries(
                from, to, term, prevIndex, prevTerm, commit, round, timeMs, 0, null, entries);
    }

    /** Returns a reply from a replica of the default priority whose disk is not full. */
    public static AppendReply appendReply(
            ReplicaId from, ReplicaId to, long term, long match, long round) {
        return new AppendReply(from, to, term, match, round, false, AppendReply.DEFAULT_PRIORITY);
    }

    public static TimeoutNow timeoutNow(ReplicaId from, ReplicaId to, long term) {
        return new TimeoutNow(from, to, term, TransferCause.OTHER);
    }
}
