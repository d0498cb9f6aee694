package io.raftd.node;

import io.raftd.node.autopilot.LocalLeader;
import io.raftd.node.port.Input;
import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.node.port.Reply;
import io.raftd.quorum.Capacity;
import io.raftd.quorum.Fitness;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ReplicaId;

import org.jspecify.annotations.Nullable;

/** Lets the autopilot use the planner and the requests that serve an operator. */
record AutopilotRequests(Raft raft, MemberHealth health, StateLimit limit, PendingRequests requests)
        implements LocalLeader {
    @Override
    public boolean isEstablished() {
        return !limit.isNewLeader() && raft.committedLevel() >= Configuration.BASE_LEVEL;
    }

    @Override
    public boolean isFit(ReplicaId member) {
        return health.view().members().get(member) == Fitness.FIT;
    }

    @Override
    public Capacity capacity() {
        return new Capacity(limit.size().bytes(), limit.maxBytes());
    }

    @Override
    public @Nullable Objection check(MembershipChange change) {
        return MembershipPlanner.plan(health.view(), change, false)
                        instanceof MembershipPlan.Refused refused
                ? new Objection(refused.refusal().advice().summary(), refused.forHealth())
                : null;
    }

    @Override
    public void submit(MembershipChange change, Reply<MembershipOutcome> reply) {
        requests.add(
                new Input.ChangeMembers(change, raft.configurationIndex(), false, false, reply));
    }
}
