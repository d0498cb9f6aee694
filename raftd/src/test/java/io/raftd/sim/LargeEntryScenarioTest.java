package io.raftd.sim;

import static io.raftd.kv.TestCommands.unconditional;
import static io.raftd.sim.SimPlan.SECOND;
import static io.raftd.sim.SimTransactions.put;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.MvccCommand.Grant;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.node.port.Input;
import io.raftd.node.port.StateMachine;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Simulated scenarios with entries that take several turns to apply. {@link WatchedStore} checks
 * the work of each turn, and the other invariants compare results, digests and snapshots.
 */
class LargeEntryScenarioTest {
    private static final int BATCH = 128;
    private static final int KEYS = 100 * BATCH;
    private static final long LEASE = 7;

    private final Scenario cluster = Scenario.withEagerSnapshots(3, 64 << 20);

    private CapturedReply<StateMachine.Result> propose(Command command) {
        return cluster.propose(cluster.leader(), SessionStamp.NONE, command);
    }

    private void await(CapturedReply<?> reply) {
        cluster.await("the request is answered", SECOND, reply::isAnswered);
        assertThat(reply.value()).isNotNull().isNotInstanceOf(Declined.class);
    }

    private void fill() {
        await(propose(new Grant(LEASE, 60_000)));
        for (int first = 0; first < KEYS; first += BATCH) {
            await(propose(unconditional(IntStream.range(first, first + BATCH)
                    .mapToObj(i -> put("k" + i, "", Expiry.LEASE, LEASE))
                    .toArray(TransactionOp[]::new))));
        }
    }

    private long keys() {
        CapturedReply<StateMachine.Answer> reply = new CapturedReply<>();
        cluster.leader().offer(new Input.Read(new Query.Totals(), false, reply, Runnable::run));
        await(reply);
        return ((QueryResult.Totals) requireNonNull(reply.value())).keys();
    }

    /** The small writes make a snapshot due while the deletion is being applied. */
    @Case("S53/slices")
    @Test
    void writesAndSnapshotsWaitForALargeDeletion() {
        fill();
        IntStream.range(0, 5).forEach(i -> cluster.put(cluster.leader(), "before" + i));
        propose(unconditional(new TransactionOp.Delete(KeyRange.prefix(new byte[0]), false)));
        await(cluster.put(cluster.leader(), "after"));
        assertThat(keys()).isOne();
        cluster.run(SECOND);
        cluster.nodes().forEach(SimNode::losePower);
        cluster.nodes().forEach(SimNode::start);
        cluster.world().settle();
        assertThat(keys()).isOne();
    }

    @Case("S53/slices")
    @Test
    void leaseWithManyKeysExpiresOverSeveralTurns() {
        fill();
        assertThat(keys()).isEqualTo(KEYS);
        cluster.run(61 * SECOND);
        assertThat(keys()).isZero();
    }
}
