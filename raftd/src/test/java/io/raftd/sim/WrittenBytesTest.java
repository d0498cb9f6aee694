package io.raftd.sim;

import static io.raftd.sim.SimPlan.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.port.StateMachine.Result;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Bounds the bytes that three nodes write to all their files for a put. On real nodes that depends
 * on timing, which decides the size of the log's batches.
 */
class WrittenBytesTest {
    private final Scenario cluster =
            new Scenario(SimPlan.calm(1, 3).withSizes(new SimPlan.Sizes(64 << 20, 256 << 10)));
    private final SimNode leader = cluster.leader();

    /** Each node needs the value once for its log, and once for its history. */
    @ParameterizedTest
    @CsvSource({"256, 100, 60, 2200", "65536, 3, 40, 400000"})
    void valueIsWrittenTwiceOnEachNode(int length, int keys, int rounds, long most) {
        cluster.propose(leader, SessionStamp.NONE, new MvccCommand.TrimHistory(0));
        cluster.run(SECOND);
        // The zeros that an idle log has written ahead must be used up.
        put(65_536, 3, 25);
        put(length, keys, 1);
        long before = writtenBytes();

        put(length, keys, rounds);

        assertThat((writtenBytes() - before) / keys / rounds).isBetween(5L * length, most);
    }

    private void put(int length, int keys, int rounds) {
        for (int round = 0; round < rounds; round++) {
            List<CapturedReply<Result>> replies = IntStream.range(0, keys)
                    .mapToObj(i -> cluster.put(leader, "key-%016d".formatted(i), new byte[length]))
                    .toList();
            cluster.await(
                    "the writes succeed",
                    SECOND,
                    () -> replies.stream().allMatch(reply -> reply.value() != null));
        }
    }

    private long writtenBytes() {
        return cluster.nodes().stream()
                .mapToLong(node -> node.files().writtenBytes())
                .sum();
    }
}
