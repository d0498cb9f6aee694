package io.raftd.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the rule with a search through all losses and all orders of the logs. */
class VotersTest {
    private static final List<Integer> THREE = List.of(0, 1, 2);

    private static Voters<Integer> linked(List<Integer> all) {
        return new Voters<>(all, all, Set.copyOf(all), (from, to) -> true, 0);
    }

    @Test
    void soundVotersCanLoseAnyMinority() {
        for (int size = 1; size <= 9; size++) {
            assertThat(linked(IntStream.range(0, size).boxed().toList()).canLose())
                    .isEqualTo((size - 1) / 2);
        }
    }

    @Test
    void followersApartNeedTheirLeader() {
        Voters<Integer> voters = new Voters<>(
                THREE, THREE, Set.copyOf(THREE), (from, to) -> from != 1 || to != 2, 0);
        assertThat(voters.canLose()).isZero();
        assertThat(voters.apart()).containsExactly(List.of(1, 2));
        assertThat(voters.without(1).canCommit()).isTrue();
        assertThat(voters.without(0).canCommit()).isFalse();
        assertThat(voters.changingTo(List.of(1, 2)).canCommit()).isFalse();
    }

    @Test
    void changeNeedsBothMajorities() {
        Voters<Integer> joint = linked(List.of(0, 1)).changingTo(List.of(0, 2));
        assertThat(joint.canCommit()).isFalse();
        assertThat(joint.margin()).isEqualTo(new Margin(2, 1, 0));
        assertThat(joint.with(2).canCommit()).isTrue();
        assertThat(joint.with(2).without(1).canCommit()).isFalse();
    }

    @Test
    void anyLossThatIsAllowedLeavesALeaderWhateverTheLogs() {
        Random random = new Random(1);
        List<Integer> five = List.of(0, 1, 2, 3, 4);
        int tried = 0;
        for (int round = 0; round < 500; round++) {
            int cut = random.ints(4).reduce(-1, (a, b) -> a & b);
            Voters<Integer> voters = new Voters<>(
                    five, five, Set.copyOf(five), (from, to) -> (cut >> 5 * from + to & 1) == 0, 0);
            for (int lost = 1; lost < 32; lost += 2) {
                int gone = lost;
                if (Integer.bitCount(gone) <= voters.canLose()) {
                    tried++;
                    assertThat(alwaysElects(
                                    voters,
                                    five.stream()
                                            .filter(voter -> (gone >> voter & 1) == 0)
                                            .toList()))
                            .isTrue();
                }
            }
        }
        assertThat(tried).isGreaterThan(500);
    }

    /** Whoever has the longest log either wins, or votes for nobody. */
    private static boolean alwaysElects(Voters<Integer> voters, List<Integer> up) {
        return !up.isEmpty()
                && up.stream().allMatch(longest -> {
                    List<Integer> others =
                            up.stream().filter(voter -> !voter.equals(longest)).toList();
                    return others.stream()
                                            .filter(voter -> voters.reaches().test(voter, longest)
                                                    && voters.reaches().test(longest, voter))
                                            .count()
                                    >= 2
                            || alwaysElects(voters, others);
                });
    }
}
