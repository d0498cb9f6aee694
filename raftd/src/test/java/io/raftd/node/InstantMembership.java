package io.raftd.node;

import io.raftd.node.port.MembershipOutcome;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.quorum.Fitness;
import io.raftd.quorum.Margin;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.server.admin.MembershipWire;
import io.raftd.server.call.ClientResponse;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A configuration without a log: what the {@link MembershipPlanner} allows is committed at once.
 * All members are connected to each other.
 */
public final class InstantMembership {
    private final Function<Member, Fitness> fitness;
    private Configuration configuration;
    private long index = 1;

    public InstantMembership(List<Member> voters, Function<Member, Fitness> fitness) {
        this.configuration = Configuration.of(voters);
        this.fitness = fitness;
    }

    public Configuration configuration() {
        return configuration;
    }

    /**
     * Returns the index of the configuration, which starts at 1 and rises by 10 with each change.
     */
    public long index() {
        return index;
    }

    /** Carries out a request, and returns the leader's response. */
    public ClientResponse change(ReplicaId leader, ChangeMembers request) {
        Map<ReplicaId, Fitness> members = configuration.members().stream()
                .collect(Collectors.toMap(Member::replica, fitness));
        LeaderView view = new LeaderView(leader, configuration, members, (from, to) -> true);
        MembershipPlan plan =
                MembershipPlanner.plan(view, MembershipWire.decode(request), request.getForce());
        if (plan instanceof MembershipPlan.Unchanged) {
            Margin now = view.voters().margin();
            return MembershipWire.encode(
                    new MembershipOutcome(true, index, configuration, now, now, List.of()));
        }
        if (request.hasIfConfig() && request.getIfConfig() != index) {
            return ClientResponse.refused(
                    MembershipChanges.changedSince(request.getIfConfig(), index));
        }
        if (plan instanceof MembershipPlan.Refused refused) {
            return ClientResponse.refused(refused.refusal());
        }
        MembershipPlan.Next next = (MembershipPlan.Next) plan;
        Configuration planned = configuration
                .towards(next.group(), next.lease())
                .left()
                .atLevel(next.featureLevel());
        if (!request.getDryRun()) {
            configuration = planned;
            index += 10;
        }
        return MembershipWire.encode(new MembershipOutcome(
                false, index, planned, next.before(), next.after(), next.checks()));
    }
}
