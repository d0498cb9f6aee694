package io.raftd.sim;

import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.kv.command.QueryResult.Got;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.StateMachine.Answer;
import io.raftd.node.port.StateMachine.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A simulated scenario for linearizable reads while restarted nodes replay their logs. */
class ReadScenarioTest {
    private static final int WRITES = 700;

    private static boolean isHalfReplayed(SimNode node) {
        NodeStatus status = node.status();
        return status != null
                && status.log().appliedIndex() > 2
                && status.log().appliedIndex() < WRITES;
    }

    /** The log is long and the disk is slow, so the replay takes many turns of the event loop. */
    @Case("S35")
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void noReadIsServedFromAStateThatIsHalfReplayed(int size) {
        Scenario cluster = Scenario.of(size);
        for (int i = 0; i < WRITES; i++) {
            CapturedReply<Result> reply = cluster.put(cluster.leader(), "k", new byte[3_500]);
            cluster.await("the write succeeds", SECOND, () -> reply.value() != null);
        }
        cluster.nodes().forEach(SimNode::kill);
        cluster.nodes().forEach(node -> node.slowDisk(50 * MILLISECOND, () -> {}));
        cluster.nodes().forEach(SimNode::start);

        List<CapturedReply<Answer>> reads = new ArrayList<>();
        int duringReplay = 0;
        for (int i = 0; i < 1000; i++) {
            cluster.run(5 * MILLISECOND);
            for (SimNode node : cluster.nodes()) {
                duringReplay += isHalfReplayed(node) ? 1 : 0;
                reads.add(cluster.get(node, "k"));
            }
        }
        cluster.run(SECOND);

        assertThat(duringReplay).isPositive();
        assertThat(reads).allMatch(CapturedReply::isAnswered);
        assertThat(reads)
                .extracting(CapturedReply::value)
                .filteredOn(Objects::nonNull)
                .isNotEmpty()
                .allMatch(answer -> ((Got) answer).revision() == 1 + WRITES);
    }
}
