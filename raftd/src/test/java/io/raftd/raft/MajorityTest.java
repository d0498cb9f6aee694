package io.raftd.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the quorum calculations on random configurations, both simple and joint. */
class MajorityTest {
    private static final List<Member> ALL = TestCluster.members(
                    IntStream.range(0, 9).mapToObj(i -> "n" + i).toList())
            .members();

    private final Random random = new Random(31);

    private Group group() {
        List<Member> shuffled = new ArrayList<>(ALL);
        Collections.shuffle(shuffled, random);
        int voters = random.nextInt(8);
        return new Group(shuffled.subList(0, voters), shuffled.subList(voters, 9));
    }

    /**
     * Returns whether a majority of the voters in {@code half} has reached {@code index}. A half is
     * one set of voters and learners; a joint configuration has two.
     */
    private static boolean have(Group group, Map<ReplicaId, Long> indexes, long index) {
        long yes = group.voters().stream()
                .filter(m -> indexes.getOrDefault(m.replica(), 0L) >= index)
                .count();
        return 2 * yes > group.voters().size();
    }

    @Case({"S31/quorum", "S32/quorum"})
    @Test
    void matchesNaiveCountingOnRandomConfigurations() {
        for (int i = 0; i < 50_000; i++) {
            Group old = random.nextBoolean() ? group() : null;
            Configuration c = new Configuration(group(), old);
            Map<ReplicaId, Long> indexes = new HashMap<>();
            ALL.forEach(m -> indexes.put(m.replica(), (long) random.nextInt(6)));
            long highest = 0;
            for (long index = 1; index <= 6; index++) {
                boolean counted = have(c.current(), indexes, index)
                        && (old == null || have(old, indexes, index));
                long atLeast = index;
                assertThat(Majority.reached(c, r -> indexes.getOrDefault(r, 0L) >= atLeast))
                        .as(
                                "whether a majority has index %s, given the indexes %s in %s",
                                index, indexes, c)
                        .isEqualTo(counted);
                highest = counted ? index : highest;
            }
            assertThat(Majority.agreed(c, r -> indexes.getOrDefault(r, 0L)))
                    .as(
                            "highest index that a majority has reached, given the indexes %s in %s",
                            indexes, c)
                    .isEqualTo(highest);
        }
    }

    /** This property guarantees that any two quorums of a configuration intersect. */
    @Test
    void setAndItsComplementAreNeverBothQuorums() {
        for (int i = 0; i < 5_000; i++) {
            Configuration c = new Configuration(group(), random.nextBoolean() ? group() : null);
            Set<ReplicaId> some = new HashSet<>();
            ALL.stream().filter(m -> random.nextBoolean()).forEach(m -> some.add(m.replica()));
            boolean those = Majority.reached(c, some::contains);
            boolean rest = Majority.reached(c, r -> !some.contains(r));
            assertThat(those && rest).isFalse();
        }
    }

    @Test
    void withoutVotersThereIsNoQuorum() {
        Configuration nobody = Configuration.of(List.of());
        assertThat(Majority.reached(nobody, r -> true)).isFalse();
        assertThat(Majority.agreed(nobody, r -> 9)).isZero();
        Configuration halfOfNobody = new Configuration(new Group(ALL, List.of()), nobody.current());
        assertThat(Majority.reached(halfOfNobody, r -> true)).isFalse();
        assertThat(Majority.agreed(halfOfNobody, r -> 9)).isZero();
    }
}
