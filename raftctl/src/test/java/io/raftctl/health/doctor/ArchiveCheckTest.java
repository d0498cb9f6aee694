package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.cluster.diagnosis.Severity;
import io.raftd.protocol.wire.ArchiveUsage;
import io.raftd.text.Steps;
import org.junit.jupiter.api.Test;

/**
 * Tests when {@code raftctl doctor} reports a short retention. Each node should reach back a day.
 */
class ArchiveCheckTest {
    private static final long HOUR = 3_600_000;

    private final FactsFixture fixture = new FactsFixture();

    private void reaches(String node, int hours, boolean lacksSpace) {
        fixture.node(
                node,
                status -> status.setArchive(ArchiveUsage.newBuilder()
                        .setBaseIndex(100 - hours)
                        .setReachMs(hours * HOUR)
                        .setWantedMs(24 * HOUR)
                        .setRoomBytes(1L << 30)
                        .setDiskLimits(node.equals("n2"))
                        .setLacksRoom(lacksSpace)));
    }

    @Test
    void aYoungClusterIsFineWhileOneNodeHasItsWholePast() {
        reaches("n1", 2, false);
        assertThat(fixture.codes()).isEmpty();
        reaches("n2", 2, true);
        assertThat(fixture.codes()).isEmpty();
    }

    @Test
    void oneNodeThatReachesBackIsEnough() {
        reaches("n1", 30, true);
        assertThat(fixture.codes()).containsExactly(FindingCode.REACH_SHORT);
        reaches("n2", 25, false);
        assertThat(fixture.codes()).isEmpty();
    }

    @Test
    void aJoinerDoesNotHideTheShortageOfTheOthers() {
        reaches("n1", 3, true);
        reaches("n2", 5, true);
        reaches("n3", 1, false);
        Finding finding = fixture.finding(FindingCode.REACH_SHORT);
        assertThat(finding.nodes()).containsExactly("n2", "n1");
        assertThat(finding.message())
                .isEqualTo("no node's archive has enough space for point-in-time recovery over the"
                        + " last 24h");
        assertThat(String.join("\n", Steps.labelled(finding.steps())))
                .contains(
                        "n2 currently covers the last 5h",
                        "is limited to 1 GiB",
                        "free disk space on n2");
    }

    @Test
    void aBusyClusterThatHasFilledItsArchivesIsSound() {
        reaches("n1", 1, true);
        assertThat(fixture.finding(FindingCode.REACH_SHORT).code().severity())
                .isEqualTo(Severity.NOTE);
    }

    @Test
    void namesANodeWhoseArchiveIsOnAnotherDisk() {
        fixture.node(
                "n2", status -> status.setArchive(ArchiveUsage.newBuilder().setMountedApart(true)));
        assertThat(fixture.finding(FindingCode.ARCHIVE_APART).nodes()).containsExactly("n2");
    }
}
