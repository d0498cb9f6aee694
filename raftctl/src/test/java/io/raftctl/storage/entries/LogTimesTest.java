package io.raftctl.storage.entries;

import static io.raftctl.storage.files.SampleLog.START_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.storage.files.SampleLog;
import io.raftd.protocol.wire.ArchiveListed.ClockRun;
import io.raftd.raft.model.Entry;
import io.raftd.storage.archive.ClockRuns;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Finds moments in logs that begin with five entries and then have one a minute. */
class LogTimesTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;

    private SampleLog log = new SampleLog(new UUID(3, 3));
    private long bytesRead;

    /** A node has listed the runs of the first {@code listed} entries. */
    private LogTimes times(long first, int listed) {
        ClockRuns runs = new ClockRuns();
        log.entries().subList(0, listed).forEach(runs::add);
        List<ClockRun> wire = runs.toList().stream()
                .map(run -> ClockRun.newBuilder()
                        .setFirstIndex(run.firstIndex())
                        .setLastIndex(run.lastIndex())
                        .setFirstMs(run.firstMs())
                        .setLastMs(run.lastMs())
                        .setStepMs(run.stepMs())
                        .build())
                .toList();
        NodeLog source = new NodeLog() {
            @Override
            public String node() {
                return "n1";
            }

            @Override
            public long firstIndex() {
                return 1;
            }

            @Override
            public long lastIndex() {
                return log.lastIndex();
            }

            @Override
            public List<ClockRun> clockRuns(LogTimes.Progress progress) {
                return wire;
            }

            @Override
            public byte[] records(long from, int maxBytes) {
                assertThat(from).isGreaterThanOrEqualTo(first);
                byte[] page = log.records(from, maxBytes);
                bytesRead += page.length;
                return page;
            }
        };
        return new LogTimes(source, first, (done, total, text) -> {});
    }

    private Set<Long> firstAfter(long minutes) {
        return times(1, 0).firstAfter(START_MS + minutes * MINUTE);
    }

    @Test
    void aSteadyClockGivesEachMomentOnePlace() {
        log.minutes(10).nextTerm().clockStep(HOUR).minutes(10);
        assertThat(firstAfter(-1)).containsExactly(1L);
        assertThat(firstAfter(3)).containsExactly(9L);
        assertThat(firstAfter(65)).as("during an outage").containsExactly(16L);
        assertThat(firstAfter(80)).containsExactly(26L);
    }

    @Test
    void oneEntryFromTheFutureMakesTheMomentsBeforeItAmbiguous() {
        log.minutes(10)
                .nextTerm()
                .clockStep(2 * HOUR)
                .minutes(1)
                .clockStep(-2 * HOUR)
                .minutes(200);
        assertThat(firstAfter(5)).containsExactly(11L);
        assertThat(firstAfter(20)).containsExactly(16L, 26L);
        assertThat(firstAfter(150)).containsExactly(156L);
    }

    @Test
    void aMomentThatTheClockSkippedIsAlsoWhereTheClockWasBehind() {
        log.minutes(10).clockStep(HOUR).minutes(10);
        assertThat(firstAfter(65)).containsExactly(11L, 16L);
    }

    @Test
    void aLeaderWhoseClockWasBehindIsNoOutage() {
        log.minutes(10).nextTerm().clockStep(-HOUR).minutes(10);
        log.nextTerm().clockStep(HOUR).minutes(10);
        assertThat(firstAfter(15)).containsExactly(21L, 26L);
    }

    @Test
    void findsEveryPlaceWhereTheTimesPassAMomentWhateverTheNodeHasListed() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            log = new SampleLog(new UUID(3, 3));
            for (int steps = 0; steps < 4; steps++) {
                log.clockStep(random.nextInt(-20, 20) * MINUTE).minutes(1 + random.nextInt(9));
            }
            List<Entry> entries = log.entries();
            int first = 1 + random.nextInt(entries.size());
            long timeMs = START_MS + random.nextInt(-20, 40) * MINUTE;
            Set<Long> places = times(first, 0).firstAfter(timeMs);
            for (int i = first; i < entries.size(); i++) {
                if (entries.get(i - 1).wallTimeMs() <= timeMs
                        && timeMs < entries.get(i).wallTimeMs()) {
                    assertThat(places).contains(i + 1L);
                }
            }
            assertThat(times(first, random.nextInt(entries.size() + 1)).firstAfter(timeMs))
                    .isNotEmpty()
                    .isEqualTo(places);
        }
    }

    @Test
    void readsOnlyAFewEntriesOfALongLogWhoseRunsAreListed() {
        log.minutes(1000);
        assertThat(times(1, 1005).firstAfter(START_MS + 777 * MINUTE)).containsExactly(783L);
        assertThat(bytesRead).isLessThan(2000);
    }
}
