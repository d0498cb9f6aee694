package io.raftd.node;

import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.Raft;

/**
 * Proposes maintenance commands for the state machine while this node is the leader. An example is
 * the command that removes expired leases. At most one such command is pending at a time.
 */
final class Upkeep implements Reply<Result> {
    private final Raft raft;
    private final AppliedState machine;
    private final StateLimit limit;
    private final FeatureLevelRaiser levels;
    private boolean pending;

    Upkeep(Raft raft, AppliedState machine, StateLimit limit, FeatureLevelRaiser levels) {
        this.raft = raft;
        this.machine = machine;
        this.limit = limit;
        this.levels = levels;
    }

    /** Adds the command that is due, if there is one. */
    void addTo(PendingRequests requests) {
        if (pending || !raft.canPropose() || limit.isNewLeader()) {
            return;
        }
        StateMachine.Chore chore = machine.state()
                .upkeep(raft.clusterTimeMs(), limit.maxBytes(), levels.usableLevel());
        if (chore != null) {
            pending = true;
            requests.add(new Input.Propose(chore.command(), chore.featureLevel(), this));
        }
    }

    @Override
    public void done(Result result) {
        pending = false;
    }

    /**
     * Does not retry the command. The state machine will ask for the command again, on this leader
     * or on the next leader.
     */
    @Override
    public void refused(Refusal refusal) {
        pending = false;
    }
}
