package io.raftd.node;

import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.text.Advice;
import io.raftd.text.Step;

import org.jspecify.annotations.Nullable;

/**
 * Guards the feature levels above {@link Configuration#BASE_LEVEL}. Rising to one takes away the
 * way back to the previous release, so only an operator may do it, and only if every member has
 * told this process that it supports the level.
 */
final class FeatureGate {
    private final Raft raft;
    private final MemberCapabilities capabilities;

    FeatureGate(Raft raft, MemberCapabilities capabilities) {
        this.raft = raft;
        this.capabilities = capabilities;
    }

    /** Returns why the cluster cannot rise to the level, or null if it can. */
    @Nullable
    Refusal heldBack(int level) {
        for (Member m : raft.configuration().members()) {
            if (!capabilities.supports(m.replica(), level)) {
                return heldBack(m, level);
            }
        }
        return null;
    }

    private Refusal heldBack(Member m, int level) {
        String node = m.replica().node();
        PeerCapabilities reported = capabilities.known().get(m.replica());
        Advice why = reported == null
                ? Advice.of(
                        node + " has not reported its feature level since "
                                + raft.self().node() + " started",
                        "start " + node)
                : Advice.of(
                        node + " supports only level " + reported.featureLevel(),
                        "install the newer release of raftd on " + node);
        return new Refusal(
                Reason.UNSAFE,
                why.about("this operation requires feature level " + level + ", but "
                                + why.problem())
                        .then(Step.note("or remove " + node + " from the cluster:")
                                .command("member", "remove", node)));
    }
}
