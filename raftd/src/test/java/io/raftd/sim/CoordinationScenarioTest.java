package io.raftd.sim;

import static io.raftd.kv.TestCommands.unconditional;
import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static io.raftd.sim.SimTransactions.put;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.history.Call;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.MvccCommand.Expire;
import io.raftd.kv.command.MvccCommand.Grant;
import io.raftd.kv.command.MvccCommand.Renew;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.StateMachine;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Simulated scenarios for leases and transactions. They cover elections, restarts, and a store that
 * has reached its size limit.
 */
class CoordinationScenarioTest {
    private static final int MAX_STATE = 40_000;
    private static final long LEASE = 7;
    private static final Renew RENEW = new Renew(List.of(LEASE));

    private final Scenario cluster = Scenario.withEagerSnapshots(3, MAX_STATE);

    private CapturedReply<StateMachine.Result> propose(Command command) {
        return cluster.propose(cluster.leader(), SessionStamp.NONE, command);
    }

    private <T> CapturedReply<T> answered(CapturedReply<T> reply) {
        cluster.await("the request is answered", SECOND, reply::isAnswered);
        return reply;
    }

    private void write(Command command) {
        assertThat(answered(propose(command)).value()).isNotNull().isNotInstanceOf(Declined.class);
    }

    private void putExpiring(long ttlMs) {
        write(new Grant(LEASE, ttlMs));
        write(unconditional(put("k", "v", Expiry.LEASE, LEASE)));
    }

    private boolean exists(String key) {
        return ((QueryResult.Got) requireNonNull(
                                answered(cluster.get(cluster.leader(), key)).value()))
                        .item()
                != null;
    }

    private void transferTo(SimNode node) {
        answered(cluster.transfer(cluster.leader(), node.id()));
        assertThat(cluster.leader()).isSameAs(node);
    }

    private NodeStatus.MachineStatus machine() {
        return Scenario.status(cluster.leader()).machine();
    }

    @Case("S56")
    @Test
    void renewedKeySurvivesRestartsAndExpiresAfterItsTtl() {
        putExpiring(3000);
        for (int i = 0; i < 5; i++) {
            cluster.run(2 * SECOND);
            cluster.nodes().forEach(SimNode::losePower);
            cluster.run(10 * SECOND);
            cluster.nodes().forEach(SimNode::start);
            cluster.world().settle();
            write(RENEW);
        }
        cluster.run(2950 * MILLISECOND);
        assertThat(exists("k")).isTrue();
        cluster.run(2 * Scenario.HEARTBEAT);
        assertThat(exists("k")).isFalse();
    }

    /**
     * A follower with a fast clock overestimates the cluster time. When that follower becomes the
     * leader, the cluster time jumps ahead.
     */
    @Case("S54")
    @Test
    void jumpOfClusterTimeDoesNotEndALease() {
        SimNode fast = cluster.followers().get(0);
        fast.clocks().faster(0.1);
        cluster.run(60 * SECOND);
        putExpiring(3000);
        long before = machine().clusterTimeMs();
        transferTo(fast);
        assertThat(machine().clusterTimeMs() - before).isGreaterThan(5000);
        cluster.run(2 * SECOND);
        assertThat(exists("k")).isTrue();
    }

    @Case("S54")
    @Test
    void frequentElectionsDoNotKeepALeaseAlive() {
        putExpiring(3000);
        for (int i = 0; i < 5; i++) {
            cluster.run(1500 * MILLISECOND);
            transferTo(cluster.followers().get(0));
        }
        assertThat(exists("k")).isFalse();
    }

    @Case("S54")
    @Test
    void isolatedLeaderCannotEndARenewedLease() {
        putExpiring(500);
        SimNode old = cluster.leader();
        long last = Scenario.lastIndex(old);
        cluster.isolate(old);
        cluster.await(
                "another node leads",
                10 * SECOND,
                () -> cluster.world().leader() != null && cluster.leader() != old);
        assertThat(Scenario.lastIndex(old))
                .as("the old leader has proposed the expiry")
                .isGreaterThan(last);
        cluster.network().heal();
        for (int i = 0; i < 10; i++) {
            write(RENEW);
            cluster.run(3 * Scenario.HEARTBEAT);
        }
        assertThat(exists("k")).isTrue();
    }

    @Case("S51")
    @Test
    void fullStateStillRenewsDeletesAndExpires() {
        putExpiring(10_000);
        Transaction refresh = unconditional(put("ttl", "v", Expiry.TTL, 60_000));
        write(refresh);
        writeUntilFull(i -> propose(unconditional(put("fill" + i, "", Expiry.NEVER, 0))));
        assertThat(answered(propose(new Grant(0, 1000))).refusal())
                .isEqualTo(Refusal.Reason.STATE_FULL);
        write(refresh);
        // Some space is reserved for writes that add no data. Fill it with new client sessions.
        writeUntilFull(i -> cluster.put(cluster.leader(), "fill0", new byte[0]));
        cluster.run(5 * SECOND);
        write(RENEW);
        cluster.run(9 * SECOND);
        assertThat(exists("k")).isTrue();
        cluster.run(2 * SECOND);
        assertThat(exists("k")).isFalse();
        writeUntilFull(i -> cluster.put(cluster.leader(), "fill0", new byte[0]));
        write(SimTransactions.write(Call.transaction("fill1", "", null, List.of("fill2"))));
        assertThat(exists("fill2")).isFalse();
    }

    private void writeUntilFull(IntFunction<CapturedReply<StateMachine.Result>> write) {
        assertThat(IntStream.range(0, 1000)
                        .anyMatch(i ->
                                answered(write.apply(i)).refusal() == Refusal.Reason.STATE_FULL))
                .isTrue();
    }

    /** Each of these transactions takes under 1 kB in the log, and over 10 kB in the state. */
    @Case("S51")
    @Test
    void pendingTransactionsCannotOvershootTheStateLimit() {
        write(new Expire());
        List<CapturedReply<StateMachine.Result>> replies = Stream.of("a", "b", "c", "d")
                .map(prefix -> propose(smallPuts(prefix, 30)))
                .toList();
        cluster.run(SECOND);
        assertThat(replies)
                .extracting(CapturedReply::refusal)
                .containsExactly(null, null, null, Refusal.Reason.STATE_FULL);
        write(smallPuts("e", 10));
        assertThat(machine().size().bytes()).isLessThan(MAX_STATE);
    }

    private static Transaction smallPuts(String prefix, int count) {
        return unconditional(IntStream.range(0, count)
                .mapToObj(i -> put(prefix + i, "", Expiry.TTL, 60_000))
                .toArray(TransactionOp[]::new));
    }
}
