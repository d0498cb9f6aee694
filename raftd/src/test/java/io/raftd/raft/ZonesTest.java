package io.raftd.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.quorum.Voters;
import io.raftd.quorum.Zones;
import io.raftd.quorum.Zones.Loss;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.testing.TestRun;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares what {@link Zones} predicts with the quorum by which the core commits and elects. */
class ZonesTest {
    private static final List<Member> ALL = TestCluster.members(
                    IntStream.range(0, 8).mapToObj(i -> "n" + i).toList())
            .members();

    private final Random random = new Random(TestRun.seed(4));

    private Group group() {
        List<Member> shuffled = new ArrayList<>(ALL);
        Collections.shuffle(shuffled, random);
        int voters = 1 + random.nextInt(7);
        return new Group(shuffled.subList(0, voters), shuffled.subList(voters, ALL.size()));
    }

    private static List<ReplicaId> voters(Group group) {
        return group.voters().stream().map(Member::replica).toList();
    }

    @Test
    void predictsTheQuorumWhereverTheVotersOfUnknownZonesAre() {
        Set<Loss> seen = EnumSet.noneOf(Loss.class);
        for (int round = 0; round < 1000 + TestRun.scaled(1000); round++) {
            Group current = group();
            Group old = random.nextBoolean() ? group() : null;
            Configuration c = new Configuration(current, old);
            Set<ReplicaId> up = new HashSet<>();
            Map<ReplicaId, String> known = new HashMap<>();
            for (Member m : ALL) {
                if (random.nextInt(8) > 0) {
                    up.add(m.replica());
                }
                if (random.nextInt(6) > 0) {
                    known.put(m.replica(), "z" + random.nextInt(4));
                }
            }
            ReplicaId leader = random.nextBoolean() ? voters(current).get(0) : null;
            Voters<ReplicaId> voters = new Voters<>(
                    voters(current),
                    voters(old == null ? current : old),
                    up,
                    (a, b) -> true,
                    leader);
            Zones<ReplicaId> zones = new Zones<>(voters, known::get);

            assertThat(zones.names())
                    .hasSameElementsAs(known.keySet().stream()
                            .filter(c::isVoter)
                            .map(known::get)
                            .toList());
            for (String zone : zones.names()) {
                assertThat(zones.loss(zone))
                        .as("%s of %s, with %s up in %s", zone, known, up, c)
                        .isEqualTo(tryEveryPlacement(c, up, known, zone));
                seen.add(zones.loss(zone));
            }
        }
        assertThat(seen).containsExactly(Loss.values());
    }

    /** Stops the zone, together with each subset of the members whose zone is unknown. */
    private static Loss tryEveryPlacement(
            Configuration c, Set<ReplicaId> up, Map<ReplicaId, String> known, String zone) {
        List<ReplicaId> unknown =
                up.stream().filter(member -> !known.containsKey(member)).toList();
        Set<Boolean> outcomes = new HashSet<>();
        for (int subset = 0; subset < 1 << unknown.size(); subset++) {
            Set<ReplicaId> left = new HashSet<>(up);
            left.removeIf(member -> zone.equals(known.get(member)));
            for (int i = 0; i < unknown.size(); i++) {
                if ((subset >> i & 1) == 1) {
                    left.remove(unknown.get(i));
                }
            }
            outcomes.add(Majority.reached(c, left::contains));
        }
        return outcomes.size() > 1
                ? Loss.UNCERTAIN
                : outcomes.contains(true) ? Loss.SURVIVED : Loss.FATAL;
    }
}
