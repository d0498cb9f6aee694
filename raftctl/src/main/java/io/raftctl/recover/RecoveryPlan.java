package io.raftctl.recover;

import io.raftctl.cli.Failure;
import io.raftctl.recover.Survivor.MemberInfo;
import io.raftd.protocol.ErrorCode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses the surviving node from which a new cluster starts after a loss of quorum, and determines
 * whether acknowledged writes may be lost.
 *
 * <p>Logs are ranked by last term, then by last index. A damaged log is ranked by its intact
 * prefix. The best log contains every committed entry that any survivor has, for two reasons.
 * First, the leader that wrote the best log's last entry had all entries committed in earlier terms
 * (Raft paper, 5.4.3). Second, if two logs end in the same term, one is a prefix of the other
 * (5.3).
 *
 * @param ranked all survivors, the most up to date first
 * @param chosen the first survivor in {@code ranked} that passes {@link #isEligible}
 * @param halves the voter sets of the chosen survivor's newest configuration: the current set,
 *     followed by the old set if the configuration is joint
 * @param missing the voters that have no directory from which they could start and vote
 */
record RecoveryPlan(
        List<Survivor> ranked, Survivor chosen, List<Half> halves, List<MemberInfo> missing) {
    static final String DAMAGED = "damaged";

    /** The size of a voter set, and the number of its voters that survived intact. */
    record Half(int voters, int intact) {
        int needed() {
            return voters / 2 + 1;
        }

        boolean isQuorum() {
            return intact >= needed();
        }

        /** Returns whether the missing voters form a majority on their own. */
        boolean missingAreQuorum() {
            return voters - intact >= needed();
        }

        @Override
        public String toString() {
            return voters + (voters == 1 ? " voter, " : " voters, ") + needed() + " needed, "
                    + intact + " here and sound";
        }
    }

    /**
     * Makes a plan. Fails if the survivors are from different clusters, if no survivor is eligible,
     * or if a quorum has survived.
     */
    static RecoveryPlan of(List<Survivor> surveyed) {
        checkSameCluster(surveyed);
        List<Survivor> ranked = surveyed.stream()
                .sorted(Comparator.comparing(Survivor::last)
                        .reversed()
                        .thenComparing(survivor -> !survivor.isIntact())
                        .thenComparing(Survivor::node))
                .toList();
        Survivor chosen = ranked.stream()
                .filter(RecoveryPlan::isEligible)
                .findFirst()
                .orElseThrow(() -> new Failure(
                        ErrorCode.REFUSED,
                        "no survivor has a state to go on from: "
                                + ranked.stream()
                                        .map(s -> s.node() + " is " + state(s))
                                        .collect(Collectors.joining(", "))
                                + "; raftctl snapshot restore makes a new cluster from a saved"
                                + " snapshot, or from a sound one in DIR/snapshots"));
        List<MemberInfo> missing = chosen.membership()
                .allVoters()
                .filter(member -> ranked.stream().noneMatch(s -> s.is(member) && canVote(s)))
                .toList();
        List<Half> halves = chosen.membership().halves().stream()
                .map(voters -> half(voters, missing))
                .toList();
        RecoveryPlan plan = new RecoveryPlan(ranked, chosen, halves, missing);
        plan.checkQuorumIsLost();
        return plan;
    }

    private static void checkSameCluster(List<Survivor> surveyed) {
        Set<String> nodes = new HashSet<>();
        for (Survivor survivor : surveyed) {
            if (!nodes.add(survivor.node())) {
                throw Failure.usage(survivor.node() + " is surveyed twice");
            }
        }
        if (surveyed.stream().map(s -> s.replica().cluster()).distinct().count() > 1) {
            throw new Failure(
                    ErrorCode.REFUSED,
                    "not of one cluster: "
                            + surveyed.stream()
                                    .map(s -> s.node() + " of " + s.replica().cluster())
                                    .collect(Collectors.joining(", "))
                            + "; plan with the surveys of one");
        }
    }

    /** Returns whether the node could start and vote, and still has every entry it acknowledged. */
    private static boolean canVote(Survivor survivor) {
        return survivor.isIntact()
                && !survivor.replica().removed()
                && !survivor.replica().rebuilding();
    }

    /**
     * Returns whether a new cluster can start from this node. The node must be a member of the old
     * cluster and have at least one usable entry.
     */
    private static boolean isEligible(Survivor survivor) {
        return !survivor.replica().removed()
                && survivor.last().index() > 0
                && survivor.member() != null;
    }

    private static Half half(List<MemberInfo> voters, List<MemberInfo> missing) {
        return new Half(voters.size(), (int)
                voters.stream().filter(member -> !missing.contains(member)).count());
    }

    private void checkQuorumIsLost() {
        if (halves.stream().allMatch(Half::isQuorum)) {
            throw new Failure(
                    ErrorCode.REFUSED,
                    "no quorum is lost: " + arithmetic() + "; start "
                            + ranked.stream()
                                    .filter(survivor -> canVote(survivor) && isVoter(survivor))
                                    .map(Survivor::node)
                                    .collect(Collectors.joining(" and "))
                            + ", and replace the others");
        }
    }

    /** Returns whether the node is a voter in the chosen survivor's configuration. */
    boolean isVoter(Survivor survivor) {
        MemberInfo member = survivor.member();
        return member != null && chosen.membership().allVoters().anyMatch(member::equals);
    }

    /** Returns the survivor's condition as one word. */
    static String state(Survivor survivor) {
        if (!survivor.isIntact()) {
            return DAMAGED;
        }
        if (survivor.replica().removed()) {
            return "removed";
        }
        if (survivor.last().index() == 0) {
            return "empty";
        }
        if (survivor.member() == null) {
            return "unlisted";
        }
        return survivor.replica().rebuilding() ? "rebuilding" : "sound";
    }

    /** Describes how many voters exist, how many are needed, and how many survived intact. */
    String arithmetic() {
        String text = halves.get(0).toString();
        return halves.size() == 1 ? text : text + "; and of the old " + halves.get(1);
    }

    /** Returns whether the chosen survivor may lack an acknowledged write. */
    boolean mayHaveLost() {
        return missingAreQuorum() || !ahead().isEmpty();
    }

    /** Returns whether the missing voters could have committed a write without any survivor. */
    boolean missingAreQuorum() {
        return halves.stream().allMatch(Half::missingAreQuorum);
    }

    /**
     * Returns the missing voters for which no data directory was found, whether intact or damaged.
     */
    List<MemberInfo> absent() {
        return missing.stream()
                .filter(member -> ranked.stream().noneMatch(s -> s.is(member)))
                .toList();
    }

    /** Returns the ineligible survivors whose logs are ahead of the chosen survivor's log. */
    List<Survivor> ahead() {
        return ranked.stream()
                .filter(survivor -> survivor.last().compareTo(chosen.last()) > 0)
                .toList();
    }

    /**
     * Returns all members except the chosen survivor. They can join the new cluster with empty
     * directories.
     */
    List<MemberInfo> others() {
        List<MemberInfo> all = new ArrayList<>(chosen.membership().voters());
        all.addAll(chosen.membership().learners());
        all.remove(chosen.member());
        return all;
    }
}
