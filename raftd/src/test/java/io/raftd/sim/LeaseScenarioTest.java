package io.raftd.sim;

import static io.raftd.sim.Scenario.ELECTION_TIMEOUT;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.kv.command.QueryResult.Got;
import io.raftd.node.port.Input;
import io.raftd.node.port.MembershipChange.SetLease;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.node.port.StateMachine.Answer;
import io.raftd.raft.model.ReadLease;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulated scenarios for the read lease, which lets a leader serve reads without contacting a
 * quorum.
 */
class LeaseScenarioTest {
    private static final long LEASE_DURATION = 3 * ELECTION_TIMEOUT / 2;

    private final Scenario cluster = Scenario.of(3);
    private final SimNode old = cluster.leader();

    /** Enables a lease that tolerates a 20% difference in clock rates. */
    @BeforeEach
    void enableLease() {
        ReadLease lease = new ReadLease(LEASE_DURATION / MILLISECOND, 200_000);
        CapturedReply<MembershipOutcome> reply = new CapturedReply<>();
        old.offer(new Input.ChangeMembers(new SetLease(lease), null, false, false, reply));
        cluster.await("the read lease is configured", SECOND, () -> reply.value() != null);
        cluster.run(SECOND);
    }

    /** Sends one read per millisecond to the node, for the given duration. */
    private List<CapturedReply<Answer>> read(SimNode node, long duration, Runnable between) {
        List<CapturedReply<Answer>> reads = new ArrayList<>();
        for (long time = 0; time < duration; time += MILLISECOND) {
            reads.add(cluster.get(node, "k"));
            cluster.run(MILLISECOND);
            between.run();
        }
        return reads;
    }

    @Case("S8/lease")
    @Test
    void aLeaderThatIsCutOffServesWhileNobodyElseCanLead() {
        cluster.write();
        cluster.isolate(old);
        assertThat(read(old, ELECTION_TIMEOUT / 2, () -> {})).allMatch(t -> t.value() != null);
    }

    /**
     * With the value -0.16, the leader's clock runs at about the slowest rate that the lease
     * tolerates.
     */
    @Case("S8/lease")
    @ParameterizedTest
    @ValueSource(doubles = {0, -0.16})
    void noReadIsStaleWhenALeaderIsCutOff(double slower) {
        old.clocks().faster(slower);
        cluster.run(SECOND);
        cluster.write();
        cluster.isolate(old);
        List<CapturedReply<Answer>> stale = new ArrayList<>();
        boolean[] written = new boolean[1];
        CapturedReply<?>[] write = new CapturedReply<?>[1];
        read(old, 8 * ELECTION_TIMEOUT, () -> {
            SimNode leader = cluster.world().leader();
            if (write[0] == null && leader != null && leader != old) {
                write[0] = cluster.put(leader, "k", new byte[11]);
            }
            if (write[0] != null && write[0].value() != null && !written[0]) {
                written[0] = true;
            }
            if (written[0]) {
                stale.add(cluster.get(old, "k"));
            }
        });
        assertThat(written[0]).isTrue();
        assertThat(stale).isNotEmpty().allMatch(t -> t.value() == null);
    }

    /**
     * Clocks keep running during SIGSTOP, so the resumed leader sees that its lease has expired.
     */
    @Case("S8/lease")
    @Test
    void pausedLeaderServesNoStaleRead() {
        cluster.write();
        old.pause();
        CapturedReply<Answer> waiting = cluster.get(old, "k");
        cluster.await("another node leads", 10 * ELECTION_TIMEOUT, () -> {
            SimNode leader = cluster.world().leader();
            return leader != null && leader != old;
        });
        cluster.write();
        old.resume();
        cluster.run(SECOND);
        Answer answer = waiting.value();
        assertThat(answer == null || ((Got) answer).revision() == 3).isTrue();
    }

    /** Shows a documented limitation: the lease is unsafe if the leader's clock stops. */
    @Case("S8/lease")
    @Test
    void aMachineThatSleepsCanServeAStaleRead() {
        cluster.write();
        cluster.isolate(old);
        old.suspend(() -> {});
        CapturedReply<Answer> waiting = cluster.get(old, "k");
        cluster.await("another node leads", 10 * ELECTION_TIMEOUT, () -> {
            SimNode leader = cluster.world().leader();
            return leader != null && leader != old;
        });
        cluster.write();
        old.resume();
        cluster.await("the request is answered", SECOND, waiting::isAnswered);
        assertThat(waiting.value()).extracting(a -> ((Got) a).revision()).isEqualTo(2L);
    }

    @Case("S7")
    @Test
    void electionWaitsForLeaseOfKilledLeader() {
        long killedAt = cluster.world().events().now();
        old.kill();
        cluster.await("another node leads", 10 * ELECTION_TIMEOUT, () -> {
            SimNode leader = cluster.world().leader();
            return leader != null && leader != old;
        });
        assertThat(cluster.world().events().now() - killedAt)
                .isGreaterThan(LEASE_DURATION - SECOND / 5);
        assertThat(status(cluster.leader()).membership().configuration())
                .extracting(c -> c.lease())
                .isNotNull();
    }
}
