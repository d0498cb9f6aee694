package io.raftd;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests when a node collects its garbage early. */
class IdleCollectorTest {
    private static final long MIB = 1 << 20;

    private long live = 5 * MIB;
    private long garbage;
    private int collections;
    private long pauseMs;
    private final IdleCollector collector = new IdleCollector(() -> live + garbage, () -> {
        garbage = 0;
        collections++;
        return this.pauseMs;
    });

    private void allocate(int periods, long bytesInEach) {
        for (int i = 0; i < periods; i++) {
            garbage += bytesInEach;
            collector.run();
        }
    }

    @Test
    void idleNodeCollectsOnceForEachAmountOfGarbage() {
        allocate(3, MIB);
        assertThat(collections).isOne();
        allocate(80, MIB);
        assertThat(collections).isEqualTo(11);
        assertThat(garbage).isZero();
    }

    @Test
    void busyNodeIsNotPaused() {
        allocate(20, IdleCollector.IDLE_BYTES + 1);
        garbage = 10 * MIB;
        collector.run();
        assertThat(collections).isZero();
    }

    @Test
    void largeHeapIsNotCollected() {
        live = IdleCollector.SMALL_HEAP_BYTES;
        allocate(100, MIB);
        assertThat(collections).isZero();
    }

    @Test
    void slowCollectionIsTheLast() {
        pauseMs = IdleCollector.LONGEST_MS + 1;
        allocate(80, MIB);
        assertThat(collections).isOne();
    }
}
