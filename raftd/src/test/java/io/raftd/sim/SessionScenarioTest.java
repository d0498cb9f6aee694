package io.raftd.sim;

import static io.raftd.sim.Scenario.ELECTION_TIMEOUT;
import static io.raftd.sim.Scenario.ROUND_TRIP;
import static io.raftd.sim.Scenario.lastIndex;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult.Rejected;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.model.Message.AppendReply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulated scenarios showing that client sessions apply each write exactly once, despite leader
 * changes, lost replies and clock differences.
 */
class SessionScenarioTest {
    private static final Command INCREMENT = new Command.Increment("n".getBytes(UTF_8), 1);
    private static final Result ONCE = new Written(2, false, 1);

    /** How long an unused session lasts. Time without a leader does not count. */
    private static final long LIFETIME = 600 * SECOND;

    private final Scenario cluster = Scenario.of(3);
    private final SimNode first = cluster.leader();
    private final SessionStamp stamp = cluster.stamp(first);

    private CapturedReply<Result> increment(SimNode node) {
        return cluster.propose(node, stamp, INCREMENT);
    }

    private Result done(CapturedReply<Result> reply) {
        cluster.await("the request is answered", SECOND, reply::isAnswered);
        assertThat(reply.value()).isNotNull();
        return reply.value();
    }

    private SimNode nextLeader() {
        cluster.await(
                "another node leads",
                10 * ELECTION_TIMEOUT,
                () -> cluster.world().leader() != null);
        assertThat(cluster.leader()).isNotSameAs(first);
        return cluster.leader();
    }

    /**
     * Checks that the counter was incremented exactly once: another increment, from a new session,
     * must return 2. Then checks that all nodes converge.
     */
    private void assertIncrementedOnce() {
        cluster.nodes().forEach(SimNode::startIfDown);
        SimNode leader = cluster.leader();
        assertThat(done(cluster.propose(leader, cluster.stamp(leader), INCREMENT)))
                .isEqualTo(new Written(3, true, 2));
        cluster.world().agree();
    }

    private long committedAt() {
        Long index = cluster.world()
                .invariants()
                .committedAt(CommandCodec.encode(new Proposal(stamp, INCREMENT)));
        assertThat(index).isNotNull();
        return index;
    }

    @Case("S36")
    @Test
    void retryAfterLeaderCrashReturnsFirstResult() {
        assertThat(done(increment(first))).isEqualTo(ONCE);
        first.kill();
        assertThat(done(increment(nextLeader()))).isEqualTo(ONCE);
        assertIncrementedOnce();
    }

    @Case("S36")
    @Test
    void duplicatesInTheLogReturnSameResult() {
        long before = lastIndex(first);
        CapturedReply<Result> one = increment(first);
        CapturedReply<Result> two = increment(first);
        assertThat(done(one)).isEqualTo(ONCE);
        assertThat(done(two)).isEqualTo(ONCE);
        assertThat(lastIndex(first)).isEqualTo(before + 2);
        assertIncrementedOnce();
    }

    @Case("S36")
    @Test
    void retryIsDeduplicatedWhenNextLeaderCommitsOriginal() {
        long before = lastIndex(first);
        cluster.network().drop(AppendReply.class::isInstance);
        CapturedReply<Result> lost = increment(first);
        cluster.run(ROUND_TRIP);
        first.kill();
        assertThat(lost.isAnswered()).isFalse();
        cluster.network().heal();
        assertThat(done(increment(nextLeader()))).isEqualTo(ONCE);
        assertThat(committedAt()).isEqualTo(before + 1);
        assertThat(lastIndex(cluster.leader())).isEqualTo(before + 3);
        assertIncrementedOnce();
    }

    @Case("S36")
    @Test
    void retryIsAppliedWhenOriginalWasLost() {
        long before = lastIndex(first);
        cluster.isolate(first);
        CapturedReply<Result> lost = increment(first);
        cluster.run(ROUND_TRIP);
        assertThat(lastIndex(first)).isEqualTo(before + 1);
        first.kill();
        assertThat(lost.isAnswered()).isFalse();
        cluster.network().heal();
        assertThat(done(increment(nextLeader()))).isEqualTo(ONCE);
        assertThat(committedAt()).isEqualTo(before + 2);
        assertIncrementedOnce();
    }

    /** Restarts all nodes with new clocks. The given node's clocks are {@code hours} ahead. */
    private void shiftClock(SimNode node, int hours) {
        long hour = 3600 * SECOND;
        cluster.nodes().forEach(SimNode::kill);
        cluster.nodes().forEach(n -> n.clocks().monotonic(new SimClock(10 * hour, 0)));
        node.clocks().monotonic(new SimClock((10 + hours) * hour, 0));
        node.clocks().wallOffset(hours * 3_600_000L);
        cluster.nodes().forEach(SimNode::start);
        cluster.world().settle();
    }

    private void lead(SimNode node) {
        if (cluster.leader() != node) {
            CapturedReply<Long> reply = cluster.transfer(cluster.leader(), node.id());
            cluster.await(
                    "the leadership transfer is answered", ELECTION_TIMEOUT, reply::isAnswered);
        }
        assertThat(cluster.leader()).isSameAs(node);
    }

    @Case("S37")
    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    @Tag("slow")
    void clockOfNewLeaderDoesNotAffectSessionExpiry(int hoursAhead) {
        SimNode off = cluster.followers().get(0);
        shiftClock(off, hoursAhead);
        lead(first);
        assertThat(done(increment(first))).isEqualTo(ONCE);
        long time = status(first).machine().clusterTimeMs();
        lead(off);
        assertThat(status(off).machine().clusterTimeMs() - time).isBetween(0L, 1000L);

        cluster.run(LIFETIME - 10 * SECOND);
        assertThat(done(increment(off))).isEqualTo(ONCE);
        lead(first);
        cluster.run(LIFETIME - 10 * SECOND);
        assertThat(done(increment(first))).isEqualTo(ONCE);
        cluster.run(LIFETIME);
        assertThat(done(increment(first))).isEqualTo(Rejected.SESSION_EXPIRED);
        assertIncrementedOnce();
    }

    @Case("S37")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noSessionExpiresWhileNobodyLeads(boolean killed) {
        assertThat(done(increment(first))).isEqualTo(ONCE);
        cluster.nodes().forEach(killed ? SimNode::kill : cluster::isolate);
        cluster.run(2 * LIFETIME);
        assertThat(cluster.world().leader()).isNull();

        cluster.network().heal();
        cluster.nodes().forEach(SimNode::startIfDown);
        cluster.world().settle();
        assertThat(done(increment(cluster.leader()))).isEqualTo(ONCE);
        assertIncrementedOnce();
    }
}
