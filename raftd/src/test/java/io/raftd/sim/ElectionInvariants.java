package io.raftd.sim;

import static io.raftd.sim.Violation.unless;

import io.raftd.node.NodeStatus;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Message.RequestVote;
import io.raftd.raft.model.ReplicaId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks the election invariants of a simulated run. A replica votes once per term (I2), persists a
 * vote before sending it (I3), and starts an election only if it could win (I26). The numbers refer
 * to the list in {@link Invariants}.
 */
public final class ElectionInvariants {
    /** One replica's history as a voter and as a candidate, by term. */
    private static final class Ballots {
        private final Map<Long, ReplicaId> votes = new HashMap<>();
        /** For each term, the replicas that granted a pre-vote to this replica. */
        private final Map<Long, Set<ReplicaId>> supporters = new HashMap<>();
        /** The replica's configuration at the start of each campaign. */
        private final Map<Long, Configuration> begun = new HashMap<>();

        private @Nullable Configuration now;
    }

    private final Map<ReplicaId, Ballots> ballots = new HashMap<>();
    private long highestTerm;
    private long highestCampaign;

    private Ballots of(ReplicaId replica) {
        return ballots.computeIfAbsent(replica, r -> new Ballots());
    }

    /** Returns the highest term that any node has reached. */
    long highestTerm() {
        return highestTerm;
    }

    /** Records that some replica has campaigned in {@code term}. */
    void campaigned(long term) {
        highestCampaign = Math.max(highestCampaign, term);
    }

    /** Records the configuration with which a replica becomes a candidate. */
    void begins(long term, ReplicaId candidate) {
        Ballots r = of(candidate);
        if (r.now != null) {
            r.begun.put(term, r.now);
        }
    }

    /** Records a pre-vote if it was granted. */
    void preVoteAnswered(PreVoteReply m) {
        if (m.reason().granted()) {
            of(m.to())
                    .supporters
                    .computeIfAbsent(m.campaign(), t -> new HashSet<>())
                    .add(m.from());
        }
    }

    /**
     * Checks that the sender of a vote request has durably voted for itself and has won a quorum of
     * pre-votes.
     */
    void voteRequested(RequestVote m, HardState disk) {
        votes(m.from(), m.term(), m.from(), disk);
        campaigned(m.term());
        checkPreVoteQuorum(m);
    }

    /** Checks that an outgoing vote is on disk and is the voter's only choice in this term. */
    public void votes(ReplicaId voter, long term, ReplicaId candidate, HardState disk) {
        ReplicaId other = of(voter).votes.putIfAbsent(term, candidate);
        unless(
                other == null || other.equals(candidate),
                "One vote per term: %s votes for both %s and %s in term %d",
                voter,
                other,
                candidate,
                term);
        unless(
                disk.term() == term && candidate.equals(disk.vote()),
                "Durability: %s votes for %s in term %d, but its disk has %s",
                voter,
                candidate,
                term,
                disk);
    }

    /**
     * Checks that the candidate and the replicas that granted it pre-votes form a quorum (Raft
     * dissertation, 9.6). Leadership transfers are exempt.
     *
     * <p>A slow disk can delay the vote request until after a later pre-vote or a membership
     * change. The check therefore uses the pre-votes and the configuration that were recorded for
     * the request's term.
     */
    private void checkPreVoteQuorum(RequestVote m) {
        Ballots r = of(m.from());
        Configuration c = r.begun.getOrDefault(m.term(), r.now);
        Set<ReplicaId> supporters = r.supporters.getOrDefault(m.term(), Set.of());
        unless(
                m.transfer()
                        || c == null
                        || isMajority(c, v -> v.equals(m.from()) || supporters.contains(v)),
                "PreVote: %s campaigns in term %d with the support of %s",
                m.from(),
                m.term(),
                supporters);
    }

    /**
     * Checks that a node's term does not exceed the highest term in which any replica has
     * campaigned. Called after each turn of the node's event loop.
     */
    void turned(NodeStatus s) {
        of(s.self()).now = s.membership().configuration();
        if (s.self().equals(s.leadership().votedFor())) {
            campaigned(s.term());
        }
        unless(
                s.term() <= highestCampaign || s.term() == 0,
                "%s is in term %d, the highest that anybody campaigned in is %d",
                s.self(),
                s.term(),
                highestCampaign);
        highestTerm = Math.max(highestTerm, s.term());
    }

    public static boolean isMajority(Configuration c, Predicate<ReplicaId> yes) {
        return isMajority(c.current(), yes) && (c.old() == null || isMajority(c.old(), yes));
    }

    private static boolean isMajority(Group group, Predicate<ReplicaId> yes) {
        int count = 0;
        for (Member m : group.voters()) {
            count += yes.test(m.replica()) ? 1 : 0;
        }
        return count > group.voters().size() / 2;
    }
}
