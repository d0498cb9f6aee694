package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how {@code raftctl doctor} summarizes slow writes. */
class SlowWriteCheckTest {
    private final FactsFixture fixture = new FactsFixture();

    @Test
    void reportsTheMedianOfEachCauseWithTheMostFrequentFirst() {
        slow(5, "n2", "network", 300, 2);
        slow(3, "n3", "fsync", 900, 1);
        slow(2, "n3", "fsync", 180, 1);
        slow(1, "n3", "fsync", 170, 40);
        assertThat(fixture.findings())
                .extracting(Finding::message)
                .containsExactly(
                        "n3's disk takes 180 ms for an fsync", "the round trip to n2 takes 300 ms");
        assertThat(fixture.codes()).containsOnly(FindingCode.SLOW_WRITES);
        assertThat(fixture.findings().get(0).evidence())
                .containsEntry("writes", 42L)
                .containsEntry("ageMs", 60_000L);
    }

    @Test
    void ignoresOldAndIsolatedSlowWrites() {
        slow(11, "n3", "fsync", 180, 40);
        slow(1, "n3", "fsync", 180, 1);
        assertThat(fixture.findings()).isEmpty();
    }

    @Test
    void waitingForASlowDiskHasTheSameCauseAsItsFsync() {
        slow(3, "n3", "disk_queue", 350, 1);
        slow(2, "n3", "fsync", 180, 1);
        slow(1, "n2", "disk_queue", 120, 3);
        assertThat(fixture.findings())
                .extracting(Finding::message, finding -> finding.evidence().get("writes"))
                .containsExactly(
                        tuple("a write waits 120 ms for n2's disk", 3L),
                        tuple("n3's disk takes 180 ms for an fsync", 2L));
    }

    @Test
    void allWaitsForTheEventLoopAreOneCause() {
        slow(3, "n1", "queue", 200, 2);
        slow(2, "n1", "commit", 200, 3);
        slow(1, "n1", "reply", 200, 4);

        assertThat(fixture.finding(FindingCode.SLOW_WRITES).evidence()).containsEntry("writes", 9L);
    }

    private void slow(long minutesAgo, String node, String step, long ms, long count) {
        fixture.event(
                "n1",
                minutesAgo * 60_000,
                7,
                "slow_write",
                Map.of("step", step, "stepNode", node, "stepUs", ms * 1000, "count", count));
    }
}
