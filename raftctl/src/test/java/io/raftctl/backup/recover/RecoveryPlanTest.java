package io.raftctl.backup.recover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftctl.backup.recover.Survivor.MemberInfo;
import io.raftctl.cli.Failure;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Steps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link RecoveryPlan}, which chooses the surviving node to rebuild a cluster from after a
 * loss of quorum. Also tests the plan's warning that writes may be lost.
 */
class RecoveryPlanTest {
    private static final String NOBODY = "nobody";

    private record Membership(
            long index,
            List<MemberInfo> voters,
            List<MemberInfo> learners,
            @Nullable List<MemberInfo> oldVoters) {}

    private record Replica(String cluster, String node, boolean removed, boolean rebuilding) {}

    private static List<MemberInfo> members(int from, int to) {
        return IntStream.rangeClosed(from, to)
                .mapToObj(i -> new MemberInfo("n" + i, "127.0.0.1:700" + i, "d" + i))
                .toList();
    }

    /** Returns a configuration with the given number of voters, named n1, n2 and so on. */
    private static Membership voters(int voters) {
        return new Membership(1, members(1, voters), List.of(), null);
    }

    private static Survivor survivor(String node, long term, long index, Membership membership) {
        return survivor(node, term, index, membership, null);
    }

    private static Survivor survivor(
            String node, long term, long index, Membership membership, @Nullable String damage) {
        return survivor(new Replica("c1", node, false, false), term, index, membership, damage);
    }

    private static Survivor survivor(
            Replica replica,
            long term,
            long index,
            Membership membership,
            @Nullable String damage) {
        String disk = "d" + replica.node.substring(1);
        String address = Stream.of(membership.voters, membership.learners, membership.oldVoters)
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .filter(member -> member.diskId().equals(disk))
                .map(MemberInfo::address)
                .findFirst()
                .orElse(null);
        return new Survivor(
                replica.cluster,
                null,
                replica.node,
                disk,
                address,
                "/data",
                replica.removed,
                replica.rebuilding,
                term,
                null,
                1,
                index,
                term,
                Instant.ofEpochMilli(1000 + index),
                null,
                null,
                null,
                membership.index,
                membership.oldVoters != null,
                membership.voters,
                membership.learners,
                membership.oldVoters,
                damage != null,
                damage == null ? List.of() : List.of(damage));
    }

    private static RecoveryPlan plan(Survivor... survivors) {
        return RecoveryPlan.of(List.of(survivors));
    }

    private static void assertRefused(ErrorCode code, String message, Survivor... survivors) {
        assertThatThrownBy(() -> plan(survivors))
                .isInstanceOf(Failure.class)
                .satisfies(e -> assertThat(text((Failure) e)).contains(message))
                .extracting(e -> ((Failure) e).code())
                .isEqualTo(code);
    }

    @Test
    void singleSurvivorOfThreeMayLackWrites() {
        RecoveryPlan plan = plan(survivor("n2", 3, 120, voters(3)));
        assertThat(plan.chosen().node()).isEqualTo("n2");
        assertThat(plan.missing()).extracting(MemberInfo::id).containsExactly("n1", "n3");
        assertThat(plan.arithmetic()).isEqualTo("1 of 3 voters is left, 2 are needed");
        assertThat(plan.mayHaveLost()).isTrue();
        assertThat(plan.others()).extracting(MemberInfo::id).containsExactly("n1", "n3");
    }

    @Test
    void ranksByTermThenIndex() {
        Membership five = voters(5);
        RecoveryPlan plan = plan(survivor("n4", 6, 130, five), survivor("n1", 7, 120, five));
        assertThat(plan.chosen().node()).isEqualTo("n1");
        assertThat(plan.ranked()).extracting(Survivor::node).containsExactly("n1", "n4");
        RecoveryPlan longer = plan(survivor("n4", 6, 130, five), survivor("n1", 6, 131, five));
        assertThat(longer.chosen().node()).isEqualTo("n1");
        RecoveryPlan equal = plan(survivor("n4", 6, 130, five), survivor("n3", 6, 130, five));
        assertThat(equal.chosen().node()).isEqualTo("n3");
    }

    @Test
    void refusesWhenQuorumSurvives() {
        assertRefused(
                ErrorCode.REFUSED,
                "2 of 3 voters are intact, so the quorum is not lost; start n1 and n3",
                survivor("n3", 1, 9, voters(3)),
                survivor("n1", 1, 9, voters(3)));
        assertRefused(
                ErrorCode.REFUSED,
                "1 of 1 voter is intact, so the quorum is not lost; start n1",
                survivor("n1", 1, 9, voters(1)));
    }

    /** With four voters, every quorum of three includes at least one of the two survivors. */
    @Test
    void halfOfTheVotersHaveEveryAcknowledgedWrite() {
        Membership four = voters(4);
        RecoveryPlan plan = plan(survivor("n1", 2, 50, four), survivor("n2", 2, 49, four));
        assertThat(plan.arithmetic()).isEqualTo("2 of 4 voters are left, 3 are needed");
        assertThat(plan.mayHaveLost()).isFalse();
        assertThat(plan(survivor("n1", 2, 50, four)).mayHaveLost()).isTrue();
        assertThat(plan(survivor("n1", 2, 50, voters(2))).mayHaveLost()).isFalse();
    }

    /** The intact prefix of a damaged log is usable, but the node can neither start nor vote. */
    @Test
    void damagedNodeIsEligibleButNotCountedForQuorum() {
        String damage = "log/1.log: offset 9: flipped";
        RecoveryPlan plan =
                plan(survivor("n1", 3, 100, voters(3)), survivor("n2", 3, 140, voters(3), damage));
        assertThat(plan.chosen().node()).isEqualTo("n2");
        assertThat(plan.missing()).extracting(MemberInfo::id).containsExactly("n2", "n3");
        assertThat(plan.absent()).extracting(MemberInfo::id).containsExactly("n3");
        assertThat(plan.mayHaveLost()).isTrue();
        RecoveryPlan equal =
                plan(survivor("n1", 3, 100, voters(3), damage), survivor("n2", 3, 100, voters(3)));
        assertThat(equal.chosen().node()).isEqualTo("n2");
        assertRefused(
                ErrorCode.REFUSED,
                "n1 is damaged; raftctl snapshot restore",
                survivor("n1", 0, 0, voters(3), damage));
    }

    @Test
    void damagedSingleVoterIsChosen() {
        RecoveryPlan plan = plan(survivor("n1", 3, 100, voters(1), "flipped"));
        assertThat(plan.chosen().node()).isEqualTo("n1");
        assertThat(plan.arithmetic()).isEqualTo("0 of 1 voter are left, 1 is needed");
        assertThat(plan.mayHaveLost()).isTrue();
        assertThat(plan.absent()).isEmpty();
    }

    @Test
    void nodeWithDifferentDiskIdIsNotAVoter() {
        Membership other = new Membership(
                1,
                List.of(new MemberInfo("n1", "a", "old"), members(2, 2).get(0)),
                List.of(),
                null);
        assertRefused(ErrorCode.REFUSED, "n1 is not a member", survivor("n1", 3, 100, other));
        RecoveryPlan plan = plan(survivor("n1", 3, 90, other), survivor("n2", 3, 80, other));
        assertThat(plan.chosen().node()).isEqualTo("n2");
        assertThat(plan.missing()).extracting(MemberInfo::diskId).containsExactly("old");
    }

    @Test
    void learnerIsEligibleButNotCountedForQuorum() {
        Membership membership = new Membership(8, members(1, 3), members(4, 4), null);
        RecoveryPlan plan =
                plan(survivor("n4", 3, 120, membership), survivor("n1", 3, 110, membership));
        assertThat(plan.chosen().node()).isEqualTo("n4");
        assertThat(plan.isVoter(plan.chosen())).isFalse();
        assertThat(plan.arithmetic()).isEqualTo("1 of 3 voters is left, 2 are needed");
        assertThat(plan.others()).extracting(MemberInfo::id).containsExactly("n1", "n2", "n3");
    }

    /**
     * The voters change from {n1, n2, n3} to {n3, n4, n5}. A quorum needs two nodes of each set.
     */
    @Test
    void aJointConfigurationNeedsBothHalves() {
        Membership joint = new Membership(30, members(3, 5), List.of(), members(1, 3));
        RecoveryPlan one = plan(survivor("n3", 3, 40, joint), survivor("n4", 3, 40, joint));
        assertThat(one.arithmetic())
                .isEqualTo("2 of 3 new voters are left, 2 are needed;"
                        + " 1 of 3 old voters is left, 2 are needed");
        assertThat(one.missing()).extracting(MemberInfo::id).containsExactly("n5", "n1", "n2");
        assertThat(one.mayHaveLost()).as("n1 and n2 may lack the change").isTrue();
        assertThat(plan(survivor("n3", 3, 40, joint)).mayHaveLost()).isTrue();
        assertRefused(
                ErrorCode.REFUSED,
                "so the quorum is not lost",
                survivor("n1", 3, 40, joint),
                survivor("n3", 3, 40, joint),
                survivor("n5", 3, 40, joint));
        RecoveryPlan leaving = plan(survivor("n1", 3, 41, joint), survivor("n2", 3, 41, joint));
        assertThat(leaving.mayHaveLost())
                .as("the new voters may have gone on alone")
                .isTrue();
        assertThat(leaving.isVoter(leaving.chosen())).isTrue();
    }

    /** The voter list comes from the chosen node's log. Older configurations are ignored. */
    @Test
    void theNewestConfigurationCounts() {
        Survivor old = survivor("n2", 3, 40, voters(3));
        Survivor newer = survivor("n1", 3, 50, voters(5));
        assertThat(plan(old, newer).arithmetic()).isEqualTo("2 of 5 voters are left, 3 are needed");
    }

    @Test
    void emptyAndRemovedNodesAreNotChosen() {
        Survivor empty = survivor("n2", 0, 0, new Membership(0, List.of(), List.of(), null));
        assertRefused(ErrorCode.REFUSED, "n2 is empty", empty);
        Survivor removed = survivor(new Replica("c1", "n3", true, false), 9, 99, voters(3), null);
        assertRefused(ErrorCode.REFUSED, "n3 is removed", removed);
        RecoveryPlan plan = plan(removed, survivor("n1", 3, 40, voters(3)));
        assertThat(plan.chosen().node()).isEqualTo("n1");
        assertThat(plan.missing()).extracting(MemberInfo::id).containsExactly("n2", "n3");
    }

    /**
     * A rebuilding node is restoring its lost log from a leader. The entries that it has are valid,
     * but its log may be incomplete, so it cannot vote.
     */
    @Test
    void rebuildingNodeIsNotCountedForQuorum() {
        Survivor rebuilding = rebuilding("n2", 50);
        RecoveryPlan plan = plan(survivor("n1", 3, 40, voters(3)), rebuilding);
        assertThat(plan.chosen().node()).isEqualTo("n2");
        assertThat(RecoveryPlan.state(rebuilding)).isEqualTo("rebuilding");
        assertThat(plan.arithmetic()).isEqualTo("1 of 3 voters is left, 2 are needed");
        assertThat(plan.mayHaveLost()).isTrue();
    }

    /** All three nodes survive, but two are rebuilding, so no leader can be elected. */
    @Test
    void quorumIsLostWhenMajorityIsRebuilding() {
        RecoveryPlan plan =
                plan(survivor("n1", 3, 40, voters(3)), rebuilding("n2", 30), rebuilding("n3", 20));
        assertThat(plan.chosen().node()).isEqualTo("n1");
        assertThat(plan.missing()).extracting(MemberInfo::id).containsExactly("n2", "n3");
        assertThat(plan.absent()).isEmpty();
        assertThat(plan.mayHaveLost()).isTrue();
    }

    private static Survivor rebuilding(String node, long index) {
        return survivor(new Replica("c1", node, false, true), 3, index, voters(3), null);
    }

    @Test
    void rejectsDuplicateAndForeignSurveys() {
        Survivor n1 = survivor("n1", 1, 9, voters(3));
        assertRefused(ErrorCode.USAGE, "n1 has two surveys", n1, n1);
        Survivor foreign = survivor(new Replica(NOBODY, "n2", false, false), 1, 9, voters(3), null);
        assertRefused(
                ErrorCode.REFUSED,
                "different clusters; n1 is in cluster c1; n2 is in cluster nobody",
                n1,
                foreign);
    }

    @Test
    void appliesMajorityRuleForAllClusterSizes() {
        for (int voters = 1; voters <= 7; voters++) {
            for (int intact = 1; intact <= voters; intact++) {
                Membership membership = voters(voters);
                Survivor[] survivors = Stream.of(members(1, intact))
                        .flatMap(List::stream)
                        .map(member -> survivor(member.id(), 1, 9, membership))
                        .toArray(Survivor[]::new);
                if (2 * intact > voters) {
                    assertRefused(ErrorCode.REFUSED, "so the quorum is not lost", survivors);
                } else {
                    assertThat(plan(survivors).mayHaveLost())
                            .as(
                                    "whether writes may be lost if %d of %d voters are intact",
                                    intact, voters)
                            .isEqualTo(2 * (voters - intact) > voters);
                }
            }
        }
    }

    /**
     * n1 has the newest log, but cannot be chosen because its last entry removes n1 from the
     * cluster. n1, n3 and n4 may have committed writes that n2 lacks.
     */
    @Test
    void warnsWhenTheNewestLogCannotBeChosen() {
        Membership withoutN1 = new Membership(60, members(2, 4), List.of(), null);
        RecoveryPlan plan =
                plan(survivor("n1", 2, 60, withoutN1), survivor("n2", 2, 40, voters(4)));
        assertThat(plan.chosen().node()).isEqualTo("n2");
        assertThat(plan.missingAreQuorum()).isFalse();
        assertThat(plan.mayHaveLost()).isTrue();
    }

    /** Returns the message, the details and the advice in one line. */
    private static String text(Failure failure) {
        List<String> parts = new ArrayList<>(failure.details());
        parts.addAll(Steps.lines(failure.next()));
        return failure.getMessage() + "; " + String.join("; ", parts);
    }
}
