package io.raftd.node;

import io.raftd.node.port.Input;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.raft.ChangeOutcome;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.Advice;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Raises the cluster's feature level when a command needs a higher one. It does so only on demand,
 * because a raise prevents a rollback to an older release.
 *
 * <p>The command waits here until the level is committed. It is refused unless every member has
 * reported that it supports the level, including learners and members that are down. A report to an
 * earlier process of this node will do, so that a quorum is enough after a restart. Only a level
 * that needs the operator also needs fresh reports, because a rollback may be in progress.
 */
final class FeatureLevelRaiser {
    private final Raft raft;
    private final MemberCapabilities capabilities;
    private final int automatic;
    private List<Input.Propose> waiting = new ArrayList<>();
    private long bytes;
    private int committed = Configuration.FIRST_LEVEL;

    /** {@code automatic} is the highest level that needs no operator. */
    FeatureLevelRaiser(Raft raft, MemberCapabilities capabilities, int automatic) {
        this.raft = raft;
        this.capabilities = capabilities;
        this.automatic = automatic;
    }

    /**
     * Returns the highest level that a command may ask for without fear of a refusal. Features
     * beyond level 2 check this first, and make do with less if it is too low.
     */
    int usableLevel() {
        return Math.max(
                raft.configuration().featureLevel(), Math.min(automatic, capabilities.common()));
    }

    /** Returns whether the level must be raised before the command can be proposed. */
    boolean isNeeded(Input.Propose request) {
        return request.featureLevel() > committedLevel();
    }

    /**
     * Returns the last level known to be committed. Levels never fall, so this value stays safe to
     * use while a newer configuration is uncommitted.
     */
    private int committedLevel() {
        if (raft.configurationIndex() <= raft.commit()) {
            committed = raft.configuration().featureLevel();
        }
        return committed;
    }

    void await(Input.Propose request) {
        waiting.add(request);
        bytes += request.bytes();
    }

    /** Returns how many bytes the waiting commands will occupy in the log. */
    long bytes() {
        return bytes;
    }

    /**
     * Raises the level if necessary, and returns the commands that can now be proposed.
     *
     * @param notLeader supplies the refusal to send if this node cannot act as leader
     */
    List<Input.Propose> submit(Supplier<Refusal> notLeader) {
        if (waiting.isEmpty()) {
            return List.of();
        }
        List<Input.Propose> requests = waiting;
        waiting = new ArrayList<>();
        bytes = 0;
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

    /** Tries to raise the level for a command. The command either keeps waiting or is refused. */
    private void raise(Input.Propose request, Supplier<Refusal> notLeader) {
        int level = request.featureLevel();
        if (!raft.self().equals(raft.leader())) {
            request.reply().refused(notLeader.get());
            return;
        }
        if (raft.configuration().featureLevel() < level) {
            Refusal heldBack = heldBack(level);
            if (heldBack != null) {
                request.reply().refused(heldBack);
                return;
            }
            Configuration c = raft.configuration();
            ChangeOutcome change = raft.changeMembership(c.current(), c.lease(), level);
            if (change == ChangeOutcome.NOT_LEADER || change == ChangeOutcome.HANDING_OVER) {
                request.reply().refused(notLeader.get());
                return;
            }
        }
        await(request);
    }

    /** Returns why the cluster cannot rise to the level, or null if it can. */
    @Nullable
    Refusal heldBack(int level) {
        for (Member m : raft.configuration().members()) {
            if (!allows(m.replica(), level)) {
                return heldBack(m, level);
            }
        }
        return null;
    }

    private boolean allows(ReplicaId member, int level) {
        return level <= automatic
                ? capabilities.lastLevel(member) >= level
                : capabilities.supports(member, level);
    }

    private Refusal heldBack(Member m, int level) {
        String node = m.replica().node();
        PeerCapabilities reported = capabilities.known().get(m.replica());
        Advice why = reported == null
                ? Advice.of(
                        node + " has not reported its level since "
                                + raft.self().node() + " started",
                        "start " + node)
                : Advice.of(
                        node + " supports only " + reported.featureLevel(),
                        "install the newer release of raftd there");
        return new Refusal(
                Reason.UNSAFE,
                why.about("this needs feature level " + level + ", but " + why.problem())
                        .then(Step.note("or remove it:").command("member", "remove", node)));
    }
}
