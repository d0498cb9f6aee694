package io.raftd.node;

import io.raftd.node.Refusal.Reason;
import io.raftd.raft.ChangeOutcome;
import io.raftd.raft.Configuration;
import io.raftd.raft.Member;
import io.raftd.raft.Raft;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Raises the cluster's feature level when a command needs that, and never by itself: until then an
 * upgrade can be undone. The commands wait here until the raise is committed. They are refused when
 * a member, whether a learner or dead, has not said that it supports the level.
 */
final class FeatureLevelRaiser {
    private final Raft raft;
    private final MemberCapabilities capabilities;
    private List<Input.Propose> waiting = new ArrayList<>();
    private int committed = Configuration.FIRST_LEVEL;

    FeatureLevelRaiser(Raft raft, MemberCapabilities capabilities) {
        this.raft = raft;
        this.capabilities = capabilities;
    }

    /** Whether a command can't be proposed before the level is raised. */
    boolean isNeeded(Input.Propose request) {
        return request.featureLevel() > committedLevel();
    }

    /** It never falls, so a change of members that is not committed yet says nothing new. */
    private int committedLevel() {
        if (raft.configurationIndex() <= raft.commit()) {
            committed = raft.configuration().featureLevel();
        }
        return committed;
    }

    void await(Input.Propose request) {
        waiting.add(request);
    }

    /** Bytes of the entries that the waiting commands will become. */
    long bytes() {
        return waiting.stream().mapToLong(Input.Propose::bytes).sum();
    }

    /**
     * Raises the level if it must, and returns the commands that need not wait any more.
     *
     * @param notLeader why, when this node takes no commands now, and who may
     */
    List<Input.Propose> submit(Supplier<Refusal> notLeader) {
        List<Input.Propose> requests = waiting;
        waiting = new ArrayList<>();
        List<Input.Propose> ready = new ArrayList<>();
        for (Input.Propose request : requests) {
            if (isNeeded(request)) {
                raise(request, notLeader);
            } else {
                ready.add(request);
            }
        }
        return ready;
    }

    /** Lets the command wait on, or refuses it. */
    private void raise(Input.Propose request, Supplier<Refusal> notLeader) {
        int level = request.featureLevel();
        if (!raft.self().equals(raft.leader())) {
            request.reply().refused(notLeader.get());
            return;
        }
        if (raft.configuration().featureLevel() < level) {
            for (Member m : raft.configuration().members()) {
                if (!capabilities.supports(m.replica(), level)) {
                    request.reply().refused(heldBack(m, level));
                    return;
                }
            }
            Configuration c = raft.configuration();
            ChangeOutcome change = raft.changeMembership(c.current(), c.lease(), level);
            if (change == ChangeOutcome.NOT_LEADER || change == ChangeOutcome.HANDING_OVER) {
                request.reply().refused(notLeader.get());
                return;
            }
        }
        waiting.add(request);
    }

    private Refusal heldBack(Member m, int level) {
        String node = m.replica().node();
        PeerCapabilities said = capabilities.known().get(m.replica());
        String why = said == null
                ? node + " has not said since " + raft.self().node()
                        + " started whether it supports that; start " + node
                : node + " supports only " + said.featureLevel()
                        + "; install the newer release of raftd there";
        return new Refusal(
                Reason.UNSAFE,
                "this needs feature level " + level + ", and " + why
                        + ", or remove it: raftctl member remove " + node);
    }
}
