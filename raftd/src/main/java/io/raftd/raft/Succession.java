package io.raftd.raft;

import io.raftd.raft.model.ReplicaId;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells a leader which voter its priorities prefer. Priority only ever starts an ordinary
 * leadership transfer, so it cannot decide a vote or leave the cluster without a leader.
 */
final class Succession {
    /** How long a voter must have kept up before it is handed leadership, in ns. */
    private static final long STEADY_FOR = 10_000_000_000L;

    private static final long CHECK_INTERVAL = 1_000_000_000L;

    private final Raft raft;
    private final Leader leader;
    private final Map<ReplicaId, Progress> peers;

    /** The previous leader, and the voters that did not take over from this one. */
    private final Set<ReplicaId> suspects = new HashSet<>();

    private long checkAt;

    /** The commit index at the last check. A peer that has reached it is keeping up. */
    private long checkedCommit;

    Succession(Raft raft, Leader leader, Map<ReplicaId, Progress> peers) {
        this.raft = raft;
        this.leader = leader;
        this.peers = peers;
        this.checkAt = raft.now() + CHECK_INTERVAL;
        this.checkedCommit = raft.commit();
        ReplicaId previous = raft.priorities().lastLeader();
        if (previous != null) {
            suspects.add(previous);
        }
    }

    /** Notes which peers have fallen behind. The leader calls this with each heartbeat. */
    void check() {
        if (raft.now() - checkAt < 0) {
            return;
        }
        peers.forEach((peer, p) -> {
            if (!keepsUp(peer, p)) {
                p.faltered(raft.now());
            }
        });
        checkAt = raft.now() + CHECK_INTERVAL;
        checkedCommit = raft.commit();
    }

    private boolean keepsUp(ReplicaId peer, Progress p) {
        return p.hasAnswered()
                && leader.isActive(p)
                && !p.isRebuilding()
                && !raft.diskSpace().isFull(peer)
                && p.match() >= checkedCommit;
    }

    /**
     * Returns the voter that should lead instead of this leader, or null. A leader of priority 0
     * leads only if nobody else can, so it honours the back-off only of a voter that has just
     * failed.
     */
    @Nullable
    ReplicaId preferred() {
        Priorities priorities = raft.priorities();
        int own = priorities.own();
        ReplicaId best = highestAbove(own, peer -> isSteady(peer) && !priorities.isBackedOff(peer));
        return best != null || own > 0
                ? best
                : highestAbove(own, peer -> isSteady(peer) && !suspects.contains(peer));
    }

    private boolean isSteady(ReplicaId peer) {
        return raft.now() - progress(peer).steadySince() >= STEADY_FOR
                && raft.priorities().canLead(peer);
    }

    /** Records that the leader starts a transfer to the {@link #preferred} voter. */
    void tries(ReplicaId target) {
        suspects.add(target);
        raft.priorities().backOff(target, raft.term() + 1);
    }

    /** Returns {@code successor}, unless a fit voter of a higher priority keeps up. */
    ReplicaId orHigher(ReplicaId successor, Predicate<ReplicaId> fit) {
        ReplicaId higher = highestAbove(progress(successor).priority(), fit);
        return higher == null ? successor : higher;
    }

    private @Nullable ReplicaId highestAbove(int priority, Predicate<ReplicaId> fit) {
        ReplicaId best = null;
        int highest = priority;
        for (Map.Entry<ReplicaId, Progress> e : peers.entrySet()) {
            ReplicaId peer = e.getKey();
            if (e.getValue().priority() > highest
                    && raft.configuration().isLastingVoter(peer)
                    && keepsUp(peer, e.getValue())
                    && fit.test(peer)) {
                best = peer;
                highest = e.getValue().priority();
            }
        }
        return best;
    }

    private Progress progress(ReplicaId peer) {
        return Objects.requireNonNull(peers.get(peer));
    }
}
