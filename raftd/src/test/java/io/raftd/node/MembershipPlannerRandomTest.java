package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.MembershipPlan.Next;
import io.raftd.node.MembershipPlan.Unchanged;
import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipChange.AddLearner;
import io.raftd.node.port.MembershipChange.Demote;
import io.raftd.node.port.MembershipChange.Name;
import io.raftd.node.port.MembershipChange.Promote;
import io.raftd.node.port.MembershipChange.Reconfigure;
import io.raftd.node.port.MembershipChange.Remove;
import io.raftd.node.port.MembershipChange.Replace;
import io.raftd.node.port.MembershipChange.Seat;
import io.raftd.node.port.MembershipChange.Update;
import io.raftd.quorum.Fitness;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Plans random membership changes on random clusters, and checks that every plan is safe. */
class MembershipPlannerRandomTest {
    private static final int CLUSTERS = 300;
    private static final int CHANGES = 100;

    private final SplittableRandom random = new SplittableRandom(20_240_607);
    private final Set<ReplicaId> removed = new HashSet<>();
    private Configuration configuration = Configuration.of(List.of());
    private ReplicaId self = replica(1, 1);
    private int planned;
    private int unchanged;

    private static ReplicaId replica(int node, int disk) {
        return new ReplicaId("n" + node, new UUID(node, disk));
    }

    @Test
    void noPlanBreaksARule() {
        for (int cluster = 0; cluster < CLUSTERS; cluster++) {
            form();
            for (int i = 0; i < CHANGES; i++) {
                change();
            }
        }
        assertThat(planned).isGreaterThan(CLUSTERS * CHANGES / 20);
        assertThat(unchanged).isGreaterThan(CLUSTERS * CHANGES / 50);
    }

    private void form() {
        removed.clear();
        self = replica(1, 1);
        List<Member> voters = new ArrayList<>();
        for (int i = 1; i <= 1 + random.nextInt(5); i++) {
            voters.add(new Member(replica(i, 1), "n" + i + ":1"));
        }
        configuration = Configuration.of(voters);
    }

    private void change() {
        LeaderView view = view();
        MembershipChange change = anyChange();
        boolean force = random.nextInt(10) == 0;
        MembershipPlan plan = MembershipPlanner.plan(view, change, force);
        unchanged += plan instanceof Unchanged ? 1 : 0;
        if (plan instanceof Next next) {
            planned++;
            assertSafe(view, next, force);
            commit(next.group());
            assertThat(MembershipPlanner.plan(view(), change, force))
                    .as("plan for repeating the change %s", change)
                    .isInstanceOf(Unchanged.class);
        }
    }

    /**
     * Returns the leader's view of the cluster. A random subset of the members is reachable, and
     * some of those lag far behind.
     */
    private LeaderView view() {
        Map<ReplicaId, Fitness> members = new HashMap<>();
        for (Member m : configuration.members()) {
            if (random.nextInt(5) > 0) {
                members.put(m.replica(), random.nextInt(4) == 0 ? Fitness.LAGGING : Fitness.FIT);
            }
        }
        members.put(self, Fitness.FIT);
        return new LeaderView(self, configuration, members, (from, to) -> true);
    }

    private void assertSafe(LeaderView view, Next next, boolean force) {
        Group before = configuration.current();
        Group after = next.group();
        assertThat(after.voters()).isNotEmpty();
        if (!force) {
            assertThat(reachable(view, before)).isGreaterThan(before.voters().size() / 2);
            assertThat(reachable(view, after)).isGreaterThan(after.voters().size() / 2);
            assertThat(next.after().working())
                    .isGreaterThanOrEqualTo(next.after().needed());
        }
        assertThat(next.after().voters()).isEqualTo(after.voters().size());
        Set<ReplicaId> old = replicas(before.voters());
        for (Member voter : after.voters()) {
            assertThat(removed).doesNotContain(voter.replica());
            if (!old.contains(voter.replica())) {
                assertThat(view.fitness(voter)).isEqualTo(Fitness.FIT);
            }
        }
        after.learners().forEach(m -> assertThat(removed).doesNotContain(m.replica()));
        assertNoDuplicates(after);
        Configuration joint = new Configuration(after, before);
        Configuration read = ConfigurationCodec.decode(ConfigurationCodec.encode(joint));
        assertThat(read.current()).isEqualTo(after);
    }

    private static int reachable(LeaderView view, Group group) {
        int count = 0;
        for (Member m : group.voters()) {
            boolean self = m.replica().equals(view.self());
            count += self || view.fitness(m) == Fitness.FIT ? 1 : 0;
        }
        return count;
    }

    private static Set<ReplicaId> replicas(List<Member> members) {
        Set<ReplicaId> replicas = new HashSet<>();
        members.forEach(m -> replicas.add(m.replica()));
        return replicas;
    }

    /**
     * Asserts that node ids and addresses are unique. The only exception is that a learner may
     * share both with the voter that it will replace.
     */
    private static void assertNoDuplicates(Group group) {
        for (List<Member> some : List.of(group.voters(), group.learners())) {
            assertThat(some).extracting(m -> m.replica().node()).doesNotHaveDuplicates();
            assertThat(some).extracting(Member::address).doesNotHaveDuplicates();
        }
        for (Member voter : group.voters()) {
            for (Member learner : group.learners()) {
                assertThat(voter.replica()).isNotEqualTo(learner.replica());
                assertThat(voter.address().equals(learner.address())
                                && !voter.replica()
                                        .node()
                                        .equals(learner.replica().node()))
                        .isFalse();
            }
        }
    }

    /** Commits the configuration, and picks a new leader if the old leader is no longer a voter. */
    private void commit(Group group) {
        Set<ReplicaId> left = replicas(configuration.members());
        Configuration next = new Configuration(group, null);
        left.removeAll(replicas(next.members()));
        removed.addAll(left);
        configuration = new Configuration(group, null, List.copyOf(removed), null);
        if (!configuration.isVoter(self)) {
            self = group.voters().get(random.nextInt(group.voters().size())).replica();
        }
    }

    private MembershipChange anyChange() {
        return switch (random.nextInt(8)) {
            case 0, 1 ->
                new AddLearner(
                        new Member(anyReplica(), anyAddress()), random.nextBoolean(), 0, false);
            case 2 -> new Promote(anyName());
            case 3 -> new Demote(anyName());
            case 4 -> new Remove(anyName());
            case 5 -> new Replace(anyName(), anyName());
            case 6 -> anyUpdate();
            default -> anyReconfiguration();
        };
    }

    private MembershipChange anyReconfiguration() {
        List<Seat> seats = new ArrayList<>();
        for (Member m : configuration.members()) {
            if (random.nextInt(4) > 0) {
                String address = random.nextInt(10) == 0 ? anyAddress() : m.address();
                seats.add(new Seat(exactly(m.replica()), address));
            }
        }
        return new Reconfigure(seats);
    }

    private ReplicaId anyReplica() {
        return replica(1 + random.nextInt(7), 1 + random.nextInt(3));
    }

    private Name anyName() {
        List<Member> members = configuration.members();
        ReplicaId replica = random.nextInt(5) == 0
                ? anyReplica()
                : members.get(random.nextInt(members.size())).replica();
        return exactly(replica);
    }

    private static Name exactly(ReplicaId replica) {
        return new Name(replica.node(), replica.disk());
    }

    private String anyAddress() {
        return "n" + (1 + random.nextInt(8)) + ":1";
    }

    /** No node can answer at an address at which another member still runs. */
    private Update anyUpdate() {
        String address = anyAddress();
        boolean free = configuration.members().stream()
                .noneMatch(member -> member.address().equals(address));
        return new Update(anyName(), address, free && random.nextBoolean());
    }
}
