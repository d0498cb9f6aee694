package io.raftctl.backup.recover;

import io.raftctl.backup.recover.Survivor.MemberInfo;
import io.raftctl.cli.Failure;
import io.raftd.protocol.ErrorCode;
import io.raftd.quorum.Voters;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Chooses the surviving node from which a new cluster starts after a loss of quorum, and determines
 * whether acknowledged writes may be lost.
 *
 * <p>Logs are ranked by last term, then by last index. A damaged log is ranked by its intact
 * prefix. The best log contains every committed entry that any survivor has, for two reasons.
 * First, the best log's last entry was written by a leader, and a leader has every entry that was
 * committed in an earlier term (Raft paper, 5.4.3). Second, if two logs end in the same term, the
 * shorter log is a prefix of the longer log (5.3).
 *
 * @param ranked all survivors, the most up to date first
 * @param chosen the first survivor in {@code ranked} that passes {@link #isEligible}
 * @param halves the voter sets of the chosen survivor's newest configuration: the current set,
 *     followed by the old set if the configuration is joint
 * @param missing the voters that can no longer vote, because their data directories are lost or
 *     unusable
 */
record RecoveryPlan(
        List<Survivor> ranked, Survivor chosen, List<Group> halves, List<MemberInfo> missing) {
    static final String DAMAGED = "damaged";
    static final String INTACT = "intact";
    private static final String UNLISTED = "unlisted";
    private static final Comparator<Survivor> UP_TO_DATE =
            Comparator.comparingLong(Survivor::lastTerm).thenComparingLong(Survivor::lastIndex);

    /** The size of a voter set, and the number of its voters that survived intact. */
    record Group(int voters, int intact) {
        int needed() {
            return Voters.majority(voters);
        }

        boolean isQuorum() {
            return intact >= needed();
        }

        /** Returns whether the missing voters form a majority on their own. */
        boolean missingAreQuorum() {
            return voters - intact >= needed();
        }

        String describe(String noun) {
            return share(noun) + "left, " + needed() + are(needed()) + "needed";
        }

        /** Returns the start of a sentence, such as "2 of 3 voters are ". */
        private String share(String noun) {
            return intact + " of " + Phrases.count(voters, noun) + are(intact);
        }
    }

    /**
     * Makes a plan. Fails if the survivors are from different clusters, if no survivor is eligible,
     * or if a quorum has survived.
     */
    static RecoveryPlan of(List<Survivor> surveyed) {
        checkSameCluster(surveyed);
        List<Survivor> ranked = surveyed.stream()
                .sorted(UP_TO_DATE
                        .reversed()
                        .thenComparing(Survivor::damaged)
                        .thenComparing(Survivor::node))
                .toList();
        Survivor chosen = ranked.stream()
                .filter(RecoveryPlan::isEligible)
                .findFirst()
                .orElseThrow(() -> noneEligible(ranked));
        List<MemberInfo> missing = chosen.allVoters()
                .filter(member -> ranked.stream().noneMatch(s -> s.is(member) && canVote(s)))
                .toList();
        List<Group> halves =
                chosen.halves().stream().map(voters -> group(voters, missing)).toList();
        RecoveryPlan plan = new RecoveryPlan(ranked, chosen, halves, missing);
        plan.checkQuorumIsLost();
        return plan;
    }

    private static Failure noneEligible(List<Survivor> ranked) {
        return new Failure(ErrorCode.REFUSED, "no surveyed node can start a new cluster")
                .withDetails(ranked.stream().map(RecoveryPlan::condition).toList())
                .withNext(
                        Step.run(
                                "snapshot",
                                "restore",
                                "FILE",
                                "--data-dir",
                                "DIR",
                                "--id",
                                "ID",
                                "--listen",
                                "HOST:PORT"),
                        Step.note("FILE is a backup,"
                                + " or an intact file from a node's snapshots directory"),
                        Step.note("to make a backup from a stopped node:")
                                .command("snapshot", "save", "FILE", "--data-dir", "DIR"));
    }

    private static void checkSameCluster(List<Survivor> surveyed) {
        Set<String> nodes = new HashSet<>();
        for (Survivor survivor : surveyed) {
            if (!nodes.add(survivor.node())) {
                throw Failure.usage(survivor.node() + " has two surveys")
                        .withNext("pass only the newest survey of each node");
            }
        }
        if (surveyed.stream().map(Survivor::clusterId).distinct().count() > 1) {
            throw new Failure(ErrorCode.REFUSED, "the surveys are from different clusters")
                    .withDetails(surveyed.stream()
                            .map(s -> s.node() + " is in cluster " + s.clusterId())
                            .toList())
                    .withNext("pass only the surveys of one cluster");
        }
    }

    /** Returns whether the node could start and vote, and still has every entry it acknowledged. */
    private static boolean canVote(Survivor survivor) {
        return !survivor.damaged() && !survivor.removed() && !survivor.rebuilding();
    }

    /**
     * Returns whether a new cluster can start from this node. The node must be a member of the old
     * cluster and have at least one usable entry.
     */
    private static boolean isEligible(Survivor survivor) {
        return !survivor.removed() && survivor.lastIndex() > 0 && survivor.member() != null;
    }

    private static Group group(List<MemberInfo> voters, List<MemberInfo> missing) {
        return new Group(voters.size(), (int)
                voters.stream().filter(member -> !missing.contains(member)).count());
    }

    private void checkQuorumIsLost() {
        if (halves.stream().allMatch(Group::isQuorum)) {
            List<String> intact = ranked.stream()
                    .filter(survivor -> canVote(survivor) && isVoter(survivor))
                    .map(Survivor::node)
                    .sorted()
                    .toList();
            throw new Failure(
                            ErrorCode.REFUSED,
                            halves.getFirst().share("voter") + "intact, so the quorum is not lost")
                    .withNext("start " + Phrases.and(intact) + " instead of recovering");
        }
    }

    /** Returns whether the node is a voter in the chosen survivor's configuration. */
    boolean isVoter(Survivor survivor) {
        MemberInfo member = survivor.member();
        return member != null && chosen.allVoters().anyMatch(member::equals);
    }

    /** Returns the survivor's condition as one word. */
    static String state(Survivor survivor) {
        if (survivor.damaged()) {
            return DAMAGED;
        }
        if (survivor.removed()) {
            return "removed";
        }
        if (survivor.lastIndex() == 0) {
            return "empty";
        }
        if (survivor.member() == null) {
            return UNLISTED;
        }
        return survivor.rebuilding() ? "rebuilding" : INTACT;
    }

    /** Describes how many voters exist, how many are needed, and how many survived intact. */
    String arithmetic() {
        return halves.size() == 1
                ? halves.get(0).describe("voter")
                : halves.get(0).describe("new voter") + "; " + halves.get(1).describe("old voter");
    }

    /** Returns the survivor's condition as a sentence, such as "n2 is damaged". */
    static String condition(Survivor survivor) {
        String state = state(survivor);
        return survivor.node() + " is " + (state.equals(UNLISTED) ? "not a member" : state);
    }

    /** Returns "is" or "are" for a count, with a space on each side. */
    static String are(int count) {
        return count == 1 ? " is " : " are ";
    }

    /** Returns whether the chosen survivor may lack an acknowledged write. */
    boolean mayHaveLost() {
        return missingAreQuorum() || !ahead().isEmpty();
    }

    /**
     * Returns whether the missing voters could have committed a write without any survivor. During
     * a change, the new voters may have finished it, or the old ones may never have heard of it.
     */
    boolean missingAreQuorum() {
        return halves.stream().anyMatch(Group::missingAreQuorum);
    }

    /**
     * Returns the missing voters that have no surviving data directory at all, not even a damaged
     * directory.
     */
    List<MemberInfo> absent() {
        return missing.stream()
                .filter(member -> ranked.stream().noneMatch(s -> s.is(member)))
                .toList();
    }

    /** Returns the ineligible survivors whose logs are ahead of the chosen survivor's log. */
    List<Survivor> ahead() {
        return ranked.stream()
                .filter(survivor -> UP_TO_DATE.compare(survivor, chosen) > 0)
                .toList();
    }

    /**
     * Returns all members except the chosen survivor. They can join the new cluster with empty
     * directories.
     */
    List<MemberInfo> others() {
        List<MemberInfo> all = new ArrayList<>(chosen.voters());
        all.addAll(chosen.learners());
        all.removeIf(member -> member.id().equals(chosen.node()));
        return all;
    }

    /** Draws the id of the recovered cluster. */
    String newClusterId() {
        String parent = chosen().clusterId();
        try {
            var _ = UUID.fromString(parent);
            return UUID.randomUUID().toString();
        } catch (IllegalArgumentException e) {
            throw Failure.usage("the survey of " + chosen().node() + " has an invalid clusterId: '"
                            + parent + "'")
                    .withNext(Step.run("recover", "survey", "--help"));
        }
    }
}
