package io.raftd.node;

import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event.RoleName;

import java.util.concurrent.TimeUnit;

/**
 * Proposes maintenance commands for the state machine while this node is the leader, above all the
 * one that removes expired leases. It proposes no more while some are pending. Times are in ns.
 *
 * <p>The cluster's slowness must not cost a lease. A <i>stall</i> is a time in which holders cannot
 * renew or get no answer: the leader is paused, refuses writes, or takes long for a command. After
 * a stall, it waits until the holders have had a {@link #GRACE} to renew.
 */
final class Upkeep implements Reply<Result> {
    private static final long STALL = 1_000_000_000L;
    private static final long GRACE = 2_000_000_000L;

    /** The most time between stalls that it waits, so that a dead holder's lease always ends. */
    private static final long LONGEST_GRACE = 3 * GRACE;

    private final Raft raft;
    private final AppliedState machine;
    private final StateLimit limit;
    private final FeatureLevelRaiser levels;
    private int pending;
    private long proposedAt;
    private long lastTurn;

    private long graceLeft;
    private long graceGiven;

    Upkeep(Raft raft, AppliedState machine, StateLimit limit, FeatureLevelRaiser levels, long now) {
        this.raft = raft;
        this.machine = machine;
        this.limit = limit;
        this.levels = levels;
        lastTurn = now;
        proposedAt = now;
    }

    /** Adds the commands that are due. Call this in each turn, before the core's timers fire. */
    void addTo(PendingRequests requests, long now) {
        long passed = Math.min(now - lastTurn, graceLeft);
        lastTurn = now;
        if (raft.roleName() != RoleName.LEADER) {
            restart(now);
            return;
        }
        // A new leader's first entry stands for a command of this class.
        boolean awaits = pending > 0 || limit.isNewLeader();
        if (now - raft.nextTick() > STALL
                || requests.refusesWrites()
                || awaits && now - proposedAt > STALL) {
            graceLeft = GRACE;
            return;
        }
        graceLeft -= passed;
        graceGiven += passed;
        if (awaits || graceLeft > 0 && graceGiven < LONGEST_GRACE) {
            return;
        }
        restart(now);
        for (StateMachine.Chore chore : machine.state()
                .upkeep(raft.clusterTimeMs(), limit.maxBytes(), levels.usableLevel())) {
            pending++;
            requests.propose(Input.Propose.urgent(chore.command(), chore.featureLevel(), this));
        }
    }

    /** A late answer, such as that to a grant, has taken that time from its client. */
    void applied(Entry entry) {
        if (TimeUnit.MILLISECONDS.toNanos(raft.clusterTimeMs() - entry.clusterTimeMs()) > STALL) {
            graceLeft = GRACE;
        }
    }

    private void restart(long now) {
        graceLeft = 0;
        graceGiven = 0;
        proposedAt = now;
    }

    @Override
    public void done(Result result) {
        pending--;
    }

    /**
     * Does not retry the command. The state machine will ask for the command again, on this leader
     * or on the next leader.
     */
    @Override
    public void refused(Refusal refusal) {
        pending--;
    }
}
