package io.raftd.capacity.work;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AdmissionWindowTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long MIB = 1 << 20;

    private long now = -5;
    private final AdmissionWindow window = new AdmissionWindow(200 * MILLISECOND, now);

    private long sizeAfterTwoSecondsAt(long bytesPerSecond) {
        for (int i = 0; i < 200; i++) {
            now += 10 * MILLISECOND;
            window.finished(bytesPerSecond / 100, now);
        }
        return window.size(now);
    }

    @Test
    void windowEqualsTheWorkFinishedWithinTheHorizon() {
        assertThat(sizeAfterTwoSecondsAt(100 * MIB)).isBetween(19 * MIB, 21 * MIB);
        assertThat(sizeAfterTwoSecondsAt(10 * MIB)).isBetween(2 * MIB, 3 * MIB);
        assertThat(sizeAfterTwoSecondsAt(0)).isEqualTo(MIB / 2);
    }

    /** The disk writes 1 MiB a second, and finishes all that was admitted in one batch. */
    @Test
    void oversizedBatchesDoNotGrowTheWindow() {
        for (int batch = 0; batch < 20; batch++) {
            long pieces = window.size(now) / 400_000 + 1;
            long took = pieces * 400_000 * 1000 * MILLISECOND / MIB;
            now += took;
            for (int piece = 0; piece < pieces; piece++) {
                window.finished(400_000, took, now);
            }
        }
        assertThat(window.size(now)).isEqualTo(MIB / 2);
    }

    @Test
    void oneHugePieceOfWorkOnlyDoublesTheWindow() {
        window.finished(1000 * MIB, now);
        window.finished(1000 * MIB, now);
        assertThat(window.size(now)).isEqualTo(MIB);
    }
}
