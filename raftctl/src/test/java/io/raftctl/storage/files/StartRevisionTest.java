package io.raftctl.storage.files;

import static io.raftctl.storage.files.StartRevision.MARGIN;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests the revision of a new cluster with right and wrong clocks. */
class StartRevisionTest {
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final long CLOCK = StartRevision.of(5, 0, null, NOW_MS);
    private static final long DIGITS_14 = 99_999_999_999_999L;

    @Test
    void restoresInQuickSuccessionKeepGrowing() {
        long first = StartRevision.of(5, NOW_MS - 9000, null, NOW_MS);
        long second = StartRevision.of(first + 5, NOW_MS + 1000, null, NOW_MS + 2000);
        long again = StartRevision.of(first + 5, NOW_MS + 1000, null, NOW_MS + 3000);
        long oldBackup = StartRevision.of(5, NOW_MS - 9000, null, NOW_MS + 4000);
        assertThat(new long[] {first + 5, second, second + 99_999, again, oldBackup})
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void clockThatIsBehindLeavesTheMargin() {
        long saved = CLOCK;
        assertThat(StartRevision.of(saved, 0, null, NOW_MS - 1)).isEqualTo(saved + MARGIN);
        assertThat(StartRevision.of(saved, NOW_MS + 9, null, NOW_MS + 1)).isEqualTo(saved + MARGIN);
        assertThat(StartRevision.of(5, 0, null, 60_000)).isEqualTo(5 + MARGIN);
        assertThat(StartRevision.of(5, NOW_MS, null, Long.MIN_VALUE)).isEqualTo(5 + MARGIN);
    }

    @Test
    void absurdClockStaysBelowTheLimit() {
        long first = StartRevision.of(5, NOW_MS, null, Long.MAX_VALUE);
        assertThat(StartRevision.of(first, NOW_MS, null, Long.MAX_VALUE))
                .isBetween(first + MARGIN, DIGITS_14);
    }

    @Test
    void luaCanWriteTheRevisionForThirtyYears() {
        long in2056 = Instant.parse("2056-12-31T00:00:00Z").toEpochMilli();
        assertThat(StartRevision.of(CLOCK, NOW_MS, null, in2056)).isBetween(CLOCK + 1, DIGITS_14);
    }

    @Test
    void backupWithSixteenDigitsStaysAboveTheClustersThatWereMadeFromIt() {
        long saved = NOW_MS * 1000;
        long madeADayLater = (NOW_MS + 86_400_000) * 1000;
        assertThat(StartRevision.of(saved, NOW_MS, null, NOW_MS + 2 * 86_400_000))
                .isGreaterThan(madeADayLater + MARGIN);
    }

    @Test
    void bumpNeverLowersTheRevision() {
        long clock = CLOCK;
        assertThat(StartRevision.of(5, 0, MARGIN, NOW_MS)).isEqualTo(clock);
        assertThat(StartRevision.of(clock - 1, 0, MARGIN, NOW_MS)).isEqualTo(clock - 1 + MARGIN);
    }
}
