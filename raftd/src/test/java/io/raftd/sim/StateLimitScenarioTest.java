package io.raftd.sim;

import static io.raftd.sim.SimPlan.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.kv.command.Command;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.StateMachine.Result;
import org.junit.jupiter.api.Test;

/** A simulated scenario in which the key-value state reaches its size limit. */
class StateLimitScenarioTest {
    private static final int MAX = 200_000;

    private final Scenario cluster = Scenario.withEagerSnapshots(3, MAX);
    private int keys;

    /** Writes values until one is refused. */
    private Reason fill() {
        while (true) {
            CapturedReply<Result> reply =
                    cluster.put(cluster.leader(), "key" + keys++, new byte[3_000]);
            cluster.await("the request is answered", SECOND, reply::isAnswered);
            if (reply.refusal() != null) {
                return reply.refusal();
            }
            assertThat(keys)
                    .as("number of 3 kB values that fit the limit of 200 kB")
                    .isLessThan(100);
        }
    }

    private void delete(int key) {
        Command delete = new Command.Delete(("key" + key).getBytes(UTF_8));
        CapturedReply<Result> reply =
                cluster.propose(cluster.leader(), cluster.stamp(cluster.leader()), delete);
        cluster.await("the deletion succeeds", SECOND, () -> reply.value() != null);
    }

    @Case("S51")
    @Test
    void fullStateRejectsWritesAcrossRestartUntilKeysAreDeleted() {
        assertThat(fill()).isEqualTo(Reason.STATE_FULL);
        assertThat(keys).isBetween(40, 66);
        cluster.nodes().forEach(SimNode::kill);
        cluster.nodes().forEach(SimNode::start);
        cluster.await("all nodes follow one leader", 10 * SECOND, cluster::followsOneLeader);
        cluster.run(SECOND);
        int before = keys;
        assertThat(fill()).isEqualTo(Reason.STATE_FULL);
        assertThat(keys).as("the first write after the restart is refused").isEqualTo(before + 1);

        for (int key = 0; key < 10; key++) {
            delete(key);
        }
        before = keys;
        assertThat(fill()).isEqualTo(Reason.STATE_FULL);
        assertThat(keys)
                .as("the deletions make space for about as many new keys")
                .isBetween(before + 9, before + 13);
    }
}
