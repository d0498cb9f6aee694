package io.raftctl.cli;

import com.google.protobuf.ByteString;

import io.raftctl.cli.FakeNode.Answer;
import io.raftd.node.InstantMembership;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Fitness;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.server.call.ClientResponse;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The membership of a {@link FakeCluster}. The daemon's own planner decides on each change, and
 * takes every member for fit unless it lags.
 */
final class FakeMembers {
    private static final long MAX_LAG = 1000;

    private final InstantMembership membership;

    /** Starts with these voters. {@code lag} returns by how many entries a disk lags the leader. */
    FakeMembers(List<MemberInfo> voters, ToLongFunction<ByteString> lag) {
        membership = new InstantMembership(
                voters.stream().map(m -> new Member(replica(m), m.getAddress())).toList(),
                m -> lag.applyAsLong(Uuids.bytes(m.replica().disk())) > MAX_LAG
                        ? Fitness.LAGGING
                        : Fitness.FIT);
    }

    synchronized List<MemberInfo> all() {
        Configuration c = membership.configuration();
        return c.members().stream()
                .map(m -> ClientResponse.member(m, c.isVoter(m.replica())))
                .toList();
    }

    synchronized boolean has(MemberInfo member) {
        return membership.configuration().member(replica(member)) != null;
    }

    synchronized boolean isVoter(MemberInfo member) {
        return membership.configuration().isVoter(replica(member));
    }

    synchronized void describe(Status.Builder status) {
        Configuration c = membership.configuration();
        status.setConfigIndex(membership.index());
        c.current().voters().forEach(m -> status.addVoters(ClientResponse.member(m, true)));
        c.current().learners().forEach(m -> status.addLearners(ClientResponse.member(m, false)));
        if (c.lease() != null) {
            status.setLease(ClientResponse.lease(c.lease()));
        }
        for (ReplicaId removed : c.removed()) {
            status.addRemovedBuilder().setNode(removed.node()).setDisk(Uuids.bytes(removed.disk()));
        }
    }

    synchronized Answer change(MemberInfo leader, ChangeMembers change) {
        return Answer.of(membership.change(replica(leader), change).header());
    }

    private static ReplicaId replica(MemberInfo member) {
        return new ReplicaId(member.getNode(), Uuids.uuid(member.getDisk()));
    }

    /**
     * Returns a 16-byte disk id. Generation 1 is the original disk, and 2 is the disk after a wipe.
     */
    static ByteString disk(String id, int generation) {
        return ByteString.copyFromUtf8(
                "%-16s".formatted((generation == 1 ? "disk of " : "new d. of ") + id));
    }
}
