package io.raftd.raft;

import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.TransferCause;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * This replica's leader priority, and its memory of the transfers that priority has caused.
 *
 * <p>After each such transfer to a replica, the next one to that replica must wait: one minute at
 * first, then twice as long each time. Every voter counts the transfers, because any of them may
 * win the election after the preferred replica has crashed again.
 */
public final class Priorities {
    public static final int DEFAULT = Message.AppendReply.DEFAULT_PRIORITY;
    public static final int HIGHEST = 100;

    private static final long FIRST_WAIT = 60_000_000_000L;
    private static final int MAX_DOUBLINGS = 6;

    /** A back-off starts over if no transfer follows within this time after its end, in ns. */
    private static final long FORGOTTEN_AFTER = 60 * FIRST_WAIT;

    private final Raft raft;
    private final Map<ReplicaId, Backoff> backoffs = new TreeMap<>();
    private int own = DEFAULT;
    private Predicate<ReplicaId> canLead = _ -> true;
    private @Nullable ReplicaId lastLeader;

    /** The wait that the campaign for {@code term} has caused. It ends at {@code until}, in ns. */
    private record Backoff(long term, int doublings, long until) {}

    Priorities(Raft raft) {
        this.raft = raft;
    }

    public int own() {
        return own;
    }

    /** Sets this replica's priority, from 0 to {@value #HIGHEST}. */
    public void set(int priority) {
        own = priority;
    }

    /** Sets what tells a leader whether a voter has the links and the disk to take over. */
    public void judgeSuccessorsBy(Predicate<ReplicaId> test) {
        canLead = test;
    }

    boolean canLead(ReplicaId voter) {
        return canLead.test(voter);
    }

    void heardLeader(ReplicaId leader) {
        lastLeader = leader;
    }

    /** Returns the last other replica that this one has heard from as a leader, or null. */
    @Nullable
    ReplicaId lastLeader() {
        return lastLeader;
    }

    /**
     * Notes that a leader has asked {@code candidate} to campaign for {@code term}. If an operator
     * wanted that, the leader has not failed, and may have leadership back without a wait.
     */
    void campaigns(ReplicaId candidate, long term, TransferCause cause) {
        Backoff last = backoffs.get(candidate);
        ReplicaId leader = raft.leader();
        if (cause == TransferCause.REQUESTED && leader != null) {
            backoffs.remove(leader);
        } else if (cause == TransferCause.PRIORITY && (last == null || last.term < term)) {
            backOff(candidate, term);
        }
    }

    /** Starts or lengthens the wait before priority hands leadership to the replica again. */
    void backOff(ReplicaId replica, long term) {
        long now = raft.now();
        backoffs.values().removeIf(old -> now - old.until > FORGOTTEN_AFTER);
        Backoff last = backoffs.get(replica);
        int doublings = last == null ? 0 : Math.min(MAX_DOUBLINGS, last.doublings + 1);
        backoffs.put(replica, new Backoff(term, doublings, now + (FIRST_WAIT << doublings)));
    }

    boolean isBackedOff(ReplicaId replica) {
        Backoff backoff = backoffs.get(replica);
        return backoff != null && raft.now() - backoff.until < 0;
    }
}
