package io.raftd.node;

import io.raftd.node.port.Refusal;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Member;
import io.raftd.text.Advice;
import io.raftd.text.HostPort;
import io.raftd.text.Step;

import org.jspecify.annotations.Nullable;

/**
 * Knows whether a member runs where its cluster expects it. If it does not, it may be a copy.
 *
 * <p>A leader sends only to an address that the cluster has recorded, or that an operator or the
 * autopilot has confirmed. So one leader settles the question, also for a node that the cluster
 * knows under another name or behind NAT.
 */
final class OwnAddress {
    private final Raft raft;
    private final NodeOptions options;
    private boolean confirmed;

    OwnAddress(Raft raft, NodeOptions options) {
        this.raft = raft;
        this.options = options;
    }

    void turn() {
        confirmed |= raft.leader() != null;
    }

    /** See {@link NodeStatus.Lifecycle#unrecordedAddress}. */
    @Nullable
    String unrecorded() {
        Member recorded = confirmed || raft.leader() != null ? null : recorded();
        return recorded == null || HostPort.same(recorded.address(), options.ownAddress())
                ? null
                : options.ownAddress();
    }

    private @Nullable Member recorded() {
        return raft.configuration().member(raft.self());
    }

    /** Returns the answer to a request that needs a leader, and has found none. */
    Refusal noLeader(String usualCause) {
        String address = unrecorded();
        Member recorded = recorded();
        if (address == null || recorded == null) {
            return new Refusal(Refusal.Reason.NO_LEADER, usualCause);
        }
        String id = raft.self().node();
        return new Refusal(
                Refusal.Reason.NO_LEADER,
                Advice.of(
                        id + " has no leader: it is running at " + address
                                + ", but the membership lists it at " + recorded.address(),
                        Step.note("if " + id + " has moved (and was not cloned):")
                                .command("member", "update", id, address)));
    }
}
