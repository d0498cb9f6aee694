package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.cluster.diagnosis.Severity;
import io.raftd.protocol.wire.DiskUsage;
import io.raftd.protocol.wire.Faults;
import io.raftd.protocol.wire.PoolUsage;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the findings of {@code raftctl doctor} about disks, clocks, versions and injected faults.
 */
class MachineChecksTest {
    private static final long MIB = 1 << 20;

    @Test
    void requiresFreeSpaceOfLogSizePlusReserve() {
        FactsFixture fixture = new FactsFixture()
                .node("n2", status -> status.setLogBytes(100 * MIB).setDiskFreeBytes(612 * MIB));
        assertThat(fixture.codes()).isEmpty();
        fixture.node("n2", status -> status.setDiskFreeBytes(612 * MIB - 1));
        assertThat(fixture.codes()).containsExactly(FindingCode.LOW_DISK);
        assertThat(fixture.finding(FindingCode.LOW_DISK).evidence())
                .containsEntry("diskFreeBytes", 612 * MIB - 1)
                .containsEntry("wantedBytes", 612 * MIB);
    }

    @Test
    void believesANodeThatReportsItsNeed() {
        DiskUsage.Builder disk = DiskUsage.newBuilder().setNeededBytes(20 * MIB);
        FactsFixture fixture = new FactsFixture()
                .node("n2", status -> status.setDiskUsage(disk).setDiskFreeBytes(20 * MIB));
        assertThat(fixture.codes()).isEmpty();
        fixture.node("n2", status -> status.setDiskFreeBytes(19 * MIB));
        assertThat(fixture.finding(FindingCode.LOW_DISK).evidence())
                .containsEntry("wantedBytes", 20 * MIB);
    }

    @Test
    void reportsFsyncSlowerThanHeartbeat() {
        FactsFixture fixture =
                new FactsFixture().node("n3", status -> status.setForceP99Us(100_000));
        assertThat(fixture.codes()).isEmpty();
        fixture.node("n3", status -> status.setForceP99Us(152_000));
        assertThat(fixture.codes()).containsExactly(FindingCode.SLOW_DISK);
        Finding finding = fixture.finding(FindingCode.SLOW_DISK);
        assertThat(finding.nodes()).containsExactly("n3");
        assertThat(finding.message()).contains("152 ms or longer");
        assertThat(Steps.labelled(finding.steps()).get(0)).contains("longer than a heartbeat");
        assertThat(finding.evidence()).containsEntry("forceP99Us", 152_000L);
    }

    @Test
    void notesFileSystemsThatMayLoseTheData() {
        for (String type : List.of("", "ext4", "xfs", "zfs")) {
            assertThat(new FactsFixture()
                            .all(status -> status.setFileSystem(type))
                            .codes())
                    .isEmpty();
        }
        for (String type : List.of("tmpfs", "overlay", "nfs", "nfs4")) {
            FactsFixture fixture =
                    new FactsFixture().node("n2", status -> status.setFileSystem(type));
            assertThat(fixture.codes()).containsExactly(FindingCode.RISKY_FILE_SYSTEM);
            Finding finding = fixture.finding(FindingCode.RISKY_FILE_SYSTEM);
            assertThat(finding.message()).startsWith("the data of n2 is on " + type);
            assertThat(finding.code().severity()).isEqualTo(Severity.NOTE);
        }
    }

    @Test
    void reportsClockAheadOfOthers() {
        FactsFixture fixture = new FactsFixture()
                .clock("n1", 5000, 10)
                .clock("n2", 5003, 10)
                .clock("n3", 6203, 10);
        Finding finding = fixture.finding(FindingCode.CLOCK_OFFSET);
        assertThat(finding.nodes()).containsExactly("n3");
        assertThat(finding.message()).startsWith("the clock of n3 is 1.2 s ahead of the others");
        assertThat(finding.evidence())
                .containsEntry("offsetMs", 1203L)
                .containsEntry("errorMs", 20L);
    }

    @Test
    void namesBothNodesWhenOnlyTwoClocksExist() {
        FactsFixture fixture = new FactsFixture(2).clock("n1", 0, 1).clock("n2", -900, 1);
        assertThat(fixture.finding(FindingCode.CLOCK_OFFSET).message())
                .startsWith("the clock of n2 is 900 ms behind that of n1");
    }

    /** A slow round trip makes the measured offset less precise. */
    @Test
    void clockCheckAllowsForMeasurementError() {
        assertThat(new FactsFixture().clock("n3", 600, 100).codes()).isEmpty();
        assertThat(new FactsFixture().clock("n3", 603, 100).codes())
                .containsExactly(FindingCode.CLOCK_OFFSET);
        assertThat(new FactsFixture().clock("n3", -603, 100).codes())
                .containsExactly(FindingCode.CLOCK_OFFSET);
    }

    @Test
    void reportsMixedVersions() {
        FactsFixture fixture = new FactsFixture().node("n2", status -> status.setVersion("2.1.0"));
        assertThat(fixture.codes()).containsExactly(FindingCode.VERSIONS_DIFFER);
        assertThat(fixture.finding(FindingCode.VERSIONS_DIFFER).evidence())
                .containsEntry("versions", List.of("2.0.0 on n1,n3", "2.1.0 on n2"));
    }

    @Test
    void notesAFeatureLevelThatOnlyTheOperatorRaises() {
        FactsFixture fixture =
                new FactsFixture().all(status -> status.setFeatureLevel(5).setMaxFeatureLevel(6));
        assertThat(fixture.finding(FindingCode.FEATURE_LEVEL).steps())
                .as("only a person may take a step that cannot be undone")
                .allMatch(step -> step.kind() == Step.Kind.NOTE);
        assertThat(fixture.finding(FindingCode.FEATURE_LEVEL).next())
                .hasToString("raftctl feature-level raise");
        FactsFixture founded =
                new FactsFixture().all(status -> status.setFeatureLevel(2).setMaxFeatureLevel(5));
        assertThat(founded.codes()).doesNotContain(FindingCode.FEATURE_LEVEL);
    }

    @Test
    void namesWhoUsesUpAPool() {
        PoolUsage.Builder pool = PoolUsage.newBuilder()
                .setName("connections")
                .setLimit(96)
                .setLargest("certificate 'mon'")
                .setLargestUsed(60);
        assertThat(new FactsFixture()
                        .node("n2", s -> s.addPools(pool.setUsed(64)))
                        .codes())
                .isEmpty();
        Finding finding = new FactsFixture()
                .node("n2", status -> status.addPools(pool.setUsed(80)))
                .finding(FindingCode.POOL_NEARLY_FULL);
        assertThat(finding.message()).isEqualTo("n2 uses 80 of its 96 connections");
        assertThat(Steps.labelled(finding.steps()))
                .contains("The largest part, 60, is used by certificate 'mon'.");
    }

    @Test
    void notesEnabledFaultInjection() {
        FactsFixture fixture =
                new FactsFixture().all(status -> status.setFaults(Faults.getDefaultInstance()));
        assertThat(fixture.codes()).containsExactly(FindingCode.FAULT_INJECTION);
        assertThat(fixture.finding(FindingCode.FAULT_INJECTION).nodes())
                .containsExactly("n1", "n2", "n3");
        assertThat(fixture.exit()).isZero();
    }

    @Test
    void suggestsHealingActiveFaults() {
        Faults.Builder faults = Faults.newBuilder().setForceDelayMs(50);
        faults.addLinksBuilder().setNode("n1").setDropSent(true);
        faults.addLinksBuilder().setNode("n3").setDropReceived(true).setDelayMs(20);
        FactsFixture fixture = new FactsFixture().node("n2", status -> status.setFaults(faults));
        assertThat(fixture.codes())
                .containsExactly(FindingCode.FAULTS_INJECTED, FindingCode.FAULT_INJECTION);
        Finding finding = fixture.finding(FindingCode.FAULTS_INJECTED);
        assertThat(finding.nodes()).containsExactly("n2");
        assertThat(finding.next()).hasToString("raftctl playground heal");
        assertThat(finding.evidence())
                .containsEntry("forceDelayMs", 50L)
                .containsEntry("nothingSentTo", List.of("n1"))
                .containsEntry("nothingReceivedFrom", List.of("n3"))
                .containsEntry("delayedWith", List.of("n3"));
    }

    @Test
    void notesPasswordsWithoutTls() {
        FactsFixture fixture = new FactsFixture();
        fixture.all(status -> status.getCoordinationBuilder().setAuthentication(true));
        assertThat(fixture.codes()).containsExactly(FindingCode.PLAIN_PASSWORDS);
        assertThat(fixture.exit()).isZero();
        fixture.all(status -> status.getTlsBuilder().setValidUntilMs(Long.MAX_VALUE));
        assertThat(fixture.codes()).isEmpty();
    }
}
