package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the findings that {@code raftctl doctor} derives from the nodes' event journals. */
class JournalCheckTest {
    private static final long MINUTE_MS = 60_000;

    @Test
    void reportsDiskFaultsOfLastHour() {
        FactsFixture fixture = new FactsFixture()
                .event("n2", 61 * MINUTE_MS, 7, "storage_fault", Map.of("kind", "failed"));
        assertThat(fixture.codes()).isEmpty();
        fixture.event(
                "n2",
                59 * MINUTE_MS,
                7,
                "storage_fault",
                Map.of("kind", "no_space", "message", "the disk has no space"));
        assertThat(fixture.codes()).containsExactly(FindingCode.STORAGE_FAULT);
        Finding finding = fixture.finding(FindingCode.STORAGE_FAULT);
        assertThat(finding.message()).endsWith("ago: the disk has no space");
        assertThat(finding.evidence())
                .containsEntry("kind", "no_space")
                .containsEntry("ageMs", 59 * MINUTE_MS);
        fixture.event("n2", MINUTE_MS, 7, "storage_recovered", Map.of("kind", "no_space"));
        assertThat(fixture.codes()).containsExactly(FindingCode.STORAGE_RECOVERED);
    }

    @Test
    void recoveryFromOneFaultDoesNotHideAnother() {
        FactsFixture fixture = new FactsFixture()
                .event("n2", 3 * MINUTE_MS, 7, "storage_fault", Map.of("kind", "snapshot"))
                .event("n2", 2 * MINUTE_MS, 7, "storage_fault", Map.of("kind", "no_space"))
                .event("n2", MINUTE_MS, 7, "storage_recovered", Map.of("kind", "no_space"));
        assertThat(fixture.finding(FindingCode.STORAGE_FAULT).evidence())
                .containsEntry("kind", "snapshot");
    }

    @Test
    void correctsEventAgeForClockOffset() {
        FactsFixture fixture = new FactsFixture()
                .clock("n1", -600_000, 1)
                .clock("n2", -600_000, 1)
                .clock("n3", -600_000, 1)
                .event("n2", 69 * MINUTE_MS, 7, "storage_fault", Map.of("kind", "failed"));
        assertThat(fixture.finding(FindingCode.STORAGE_FAULT).evidence())
                .containsEntry("ageMs", 59 * MINUTE_MS);
    }

    @Test
    void reportsUnreadJournalUnlessNodeIsDown() {
        assertThat(new FactsFixture()
                        .unread("n3", "127.0.0.1:7003", "no answer in time")
                        .codes())
                .containsExactly(FindingCode.JOURNAL_UNREAD);
        assertThat(new FactsFixture().unread("", "127.0.0.1:7002", "no answer").codes())
                .containsExactly(FindingCode.JOURNAL_UNREAD);
        assertThat(new FactsFixture()
                        .silent("n3")
                        .unread("n3", "127.0.0.1:7003", "connection refused")
                        .codes())
                .doesNotContain(FindingCode.JOURNAL_UNREAD);
    }

    @Test
    void reportsDamagedJournal() {
        FactsFixture fixture = new FactsFixture().flaws("n3", "9 bytes of a file are damaged");
        assertThat(fixture.codes()).containsExactly(FindingCode.JOURNAL_FLAWED);
        assertThat(fixture.finding(FindingCode.JOURNAL_FLAWED).nodes()).containsExactly("n3");
    }
}
