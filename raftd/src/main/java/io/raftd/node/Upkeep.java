package io.raftd.node;

import io.raftd.node.StateMachine.Result;
import io.raftd.raft.Raft;

/**
 * Lets a leader propose the commands that the state machine asks for, such as the expiry of leases.
 * At most one such command is pending at a time.
 */
final class Upkeep implements Reply<Result> {
    private final Raft raft;
    private final AppliedState machine;
    private final StateLimit limit;
    private boolean pending;

    Upkeep(Raft raft, AppliedState machine, StateLimit limit) {
        this.raft = raft;
        this.machine = machine;
        this.limit = limit;
    }

    /** Adds the command that is due, if there is one. */
    void addTo(PendingRequests requests) {
        if (pending || !raft.canPropose() || limit.isNewLeader()) {
            return;
        }
        byte[] command = machine.state().upkeep(raft.clusterTimeMs(), limit.maxBytes());
        if (command != null) {
            pending = true;
            requests.add(new Input.Propose(command, this));
        }
    }

    @Override
    public void done(Result result) {
        pending = false;
    }

    /** The command stays due, so this leader or the next one proposes it again. */
    @Override
    public void refused(Refusal refusal) {
        pending = false;
    }
}
