package io.raftd.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.capacity.clients.Pools;
import io.raftd.raft.model.Entry;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MemoryPlanTest {
    private static final long MIB = 1 << 20;

    /** From what the serial collector leaves of 64 MiB, to 31 GiB. */
    static LongStream heaps() {
        return LongStream.concat(
                LongStream.iterate(62 * MIB, heap -> heap < 31744 * MIB, heap -> heap * 3 / 2),
                LongStream.of(31744 * MIB));
    }

    private static long allButTheStore(MemoryPlan plan) {
        return plan.runtime()
                + plan.log()
                + 3 * plan.historyBuffer()
                + plan.watches()
                + plan.connections()
                + plan.requests()
                + 2 * plan.answers()
                + plan.sorts();
    }

    @ParameterizedTest
    @MethodSource("heaps")
    void sharesFitTheHeapBesideAFullStore(long heap) {
        MemoryPlan plan = new MemoryPlan(heap);
        assertThat(allButTheStore(plan) + plan.store()).isLessThanOrEqualTo(heap);
        assertThat(plan.store()).isGreaterThanOrEqualTo(plan.state() + plan.leastOldData());
        assertThat(plan.state())
                .as("the default of release 1.0.0")
                .isEqualTo((heap - 24 * MIB) / 8 * 3);
        assertThat(plan.requests())
                .isGreaterThan(heap < 96 * MIB ? 7 * MIB : Math.min(heap / 8, 255 * MIB));
    }

    @ParameterizedTest
    @MethodSource("heaps")
    void clientsMakeSpaceForTheLargestRestore(long heap) {
        MemoryPlan plan = new MemoryPlan(heap, 2 * new MemoryPlan(heap).state());
        assertThat(allButTheStore(plan) + plan.stored()).isLessThanOrEqualTo(heap);
        assertThat(plan.ceiling()).isBetween(plan.stored() + plan.stored() / 16, heap);
        assertThat(plan.requests()).as("space for the restore's batches").isGreaterThan(MIB);
    }

    @ParameterizedTest
    @MethodSource("heaps")
    void idleConnectionsFitTheirShare(long heap) {
        MemoryPlan plan = new MemoryPlan(heap);
        long limit = Pools.of(() -> plan, 10_000, true).connections().limit();
        assertThat(limit * 11_000).isLessThan(plan.connections());
        assertThat(limit).isGreaterThanOrEqualTo(heap < 2048 * MIB ? 4 * heap / MIB : 10_000);
        assertThat(plan.maxClients(false))
                .isBetween(2 * (int) limit, (int) plan.connections() / 4600);
    }

    @ParameterizedTest
    @MethodSource("heaps")
    void directMemoryLeavesSpaceForTheWindowsOfPeers(long heap) {
        MemoryPlan plan = new MemoryPlan(heap);
        assertThat(plan.clientFrames() + plan.peerFrames() + 2 * plan.answers())
                .isLessThan(heap - 3L * MemoryPlan.WINDOW);
        assertThat(plan.peerFrames()).isGreaterThan(Entry.MAX_BYTES);
    }
}
