package io.raftd.storage;

import static io.raftd.storage.SnapshotFixture.NOTHING;
import static io.raftd.storage.SnapshotRecoveryChecks.check;
import static io.raftd.storage.SnapshotRecoveryChecks.checkReach;
import static io.raftd.storage.SnapshotRecoveryChecks.log;
import static io.raftd.storage.TestRecords.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.acceptance.Case;
import io.raftd.fixture.Sample;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.Write;
import io.raftd.sim.files.Crash;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.archive.Retention;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Crashes at each disk operation of a {@link SnapshotWorkload}, and checks the recovery. */
class SnapshotCrashTest {
    private static final int POWER_LOSSES = 6;

    /** Crashes the workload at its n-th disk operation. Returns null if the workload ends first. */
    private static @Nullable SnapshotWorkload crashed(int n) throws IOException {
        return crashed(n, TestDirectory.SMALL);
    }

    private static @Nullable SnapshotWorkload crashed(int n, DataDirectory.Options options)
            throws IOException {
        SnapshotWorkload workload = new SnapshotWorkload(new CrashableFiles());
        workload.options = options;
        workload.files.faults().crashAt(n);
        try {
            workload.run();
            return null;
        } catch (Crash crash) {
            return workload;
        }
    }

    @Case("S25")
    @Test
    @Tag(Sample.TAG)
    void aCrashAtAnyChangeLeavesTheOldStateOrTheNew() throws IOException {
        int stride = Sample.of(5, 1);
        int n = 1;
        for (SnapshotWorkload workload = crashed(n);
                workload != null;
                workload = crashed(n += stride)) {
            String when = "change " + n;
            check(workload.files.killed(), workload, when + ", killed");
            check(workload.files.powerLost(), workload, when + ", power lost");
            for (int seed = 0; seed < Sample.of(1, POWER_LOSSES); seed++) {
                check(
                        workload.files.powerLost(new Random(seed)),
                        workload,
                        when + ", power lost with seed " + seed);
            }
        }
        assertThat(n).isGreaterThan(200);
    }

    @Case("S25/archive")
    @Tag("slow")
    @Test
    void withAnArchiveACrashLeavesTheSameStatesAndATrueRetention() throws IOException {
        DataDirectory.Options archiving =
                new DataDirectory.Options(64 << 10, new Retention(Duration.ofDays(1), 1 << 30));
        Set<Long> archivedStarts = new HashSet<>();
        int n = 1;
        for (SnapshotWorkload workload = crashed(n, archiving);
                workload != null;
                workload = crashed(++n, archiving)) {
            for (CrashableFiles image :
                    List.of(workload.files.killed(), workload.files.powerLost(new Random(n)))) {
                long start = checkReach(image, workload, "change " + n);
                if (image.list("archive").stream().anyMatch(name -> name.endsWith(".log"))) {
                    archivedStarts.add(start);
                }
                check(image, workload, "change " + n);
            }
        }
        assertThat(archivedStarts)
                .as("with and without a gap before the log")
                .contains(1L)
                .hasSizeGreaterThan(1);
    }

    @Case("S25")
    @Test
    @Tag("slow")
    void crashDuringRecoveryLeavesOldOrNewState() throws IOException {
        int n = 1;
        for (SnapshotWorkload workload = crashed(n); workload != null; workload = crashed(++n)) {
            recoverTwice(workload, workload.files.powerLost(new Random(n)), n);
            recoverTwice(workload, workload.files.killed(), n);
        }
    }

    /**
     * Simulates a second crash during recovery, and then recovers again. If recovery resets the log
     * or deletes a segment, the test tries a crash at every disk operation. Otherwise it tries
     * every 40th operation.
     */
    private static void recoverTwice(SnapshotWorkload workload, CrashableFiles image, int n) {
        CrashableFiles whole = image.killed();
        boolean all;
        try {
            all = TestDirectory.open(whole).notes().stream().anyMatch(s -> s.contains("new log"))
                    || image.list("log").stream()
                            .anyMatch(f ->
                                    f.endsWith(".log") && !whole.list("log").contains(f));
        } catch (StorageFailure removed) {
            assertThat(workload.retiring).isTrue();
            return;
        }
        for (int at = all ? 1 : 1 + n % 40; at <= whole.operations(); at += all ? 1 : 40) {
            CrashableFiles broken = image.killed();
            broken.faults().crashAt(at);
            assertThatThrownBy(() -> TestDirectory.open(broken)).isInstanceOf(Crash.class);
            String when = "change " + n + ", then change " + at + " of the recovery";
            check(broken.killed(), workload, when + ", killed");
            check(broken.powerLost(), workload, when + ", power lost");
            check(broken.powerLost(new Random(1)), workload, when + ", power lost with seed 1");
            int seed = 1000 * n + at;
            check(
                    broken.powerLost(new Random(seed)),
                    workload,
                    when + ", power lost with seed " + seed);
        }
    }

    /**
     * A crash during a reset may shorten the log, but the last index never falls below the
     * snapshot's.
     */
    @Case("S25")
    @Test
    void resetOfLogThatContainsSnapshotSurvivesCrash() throws IOException {
        boolean crashed = true;
        for (int n = 1; crashed; n++) {
            TestDirectory d = new TestDirectory().append(2, 30_000).append(9, 20_000);
            PeerSnapshot taken = PeerSnapshot.after(d.log.get(5));
            d.storage().snapshots().stage(taken.snapshot(), 0, taken.bytes());
            d.storage().snapshots().install(taken.snapshot(), NOTHING, false);
            d.files.faults().crashAt(n);
            crashed = false;
            try {
                d.storage().persist(List.of(new Write(1, null, taken.snapshot(), List.of())));
            } catch (Crash crash) {
                crashed = true;
            }
            for (int seed = 0; seed < POWER_LOSSES; seed++) {
                Opened opened = TestDirectory.open(d.files.powerLost(new Random(seed)));
                LogSummary log = opened.recovered().log();
                assertThat(log.lastIndex()).isBetween(6L, 12L);
                assertThat(log.firstIndex()).isIn(1L, 7L);
                if (log.firstIndex() == 1) {
                    assertThat(crashed).isTrue();
                    assertThat(log(opened)).isEqualTo(d.log.subList(0, (int) log.lastIndex()));
                } else {
                    assertThat(log(opened)).isEmpty();
                }
            }
        }
    }

    @Case("S25")
    @Test
    void crashWhileJoiningLeavesEmptyLogOrNoCluster() {
        boolean crashed = true;
        for (int n = 1; crashed; n++) {
            CrashableFiles files = new CrashableFiles();
            DataDirectory storage = TestDirectory.open(files).storage();
            files.faults().crashAt(n);
            crashed = false;
            try {
                storage.form(CLUSTER, null);
            } catch (Crash crash) {
                crashed = true;
            }
            for (int seed = 0; seed < POWER_LOSSES; seed++) {
                Opened opened = TestDirectory.open(files.powerLost(new Random(seed)));
                int chain = Entry.chainSeed(CLUSTER);
                assertThat(opened.recovered().log())
                        .isEqualTo(
                                LogSummary.empty(opened.recovered().cluster() == null ? 0 : chain));
                assertThat(opened.recovered().cluster() != null || crashed).isTrue();
            }
        }
    }

    /**
     * This test also checks that the workload performs every kind of disk operation of interest.
     */
    @Test
    void workloadWithoutCrashNeedsNoRepair() throws IOException {
        SnapshotWorkload workload = new SnapshotWorkload(new CrashableFiles());
        Set<String> changes = new HashSet<>();
        workload.files
                .faults()
                .watch((operation, file) -> changes.add(
                        operation + " " + file.replaceAll("\\d{20}(-\\d+)?(-[0-9a-f]{16})?", "N")));
        workload.run();
        assertThat(changes)
                .contains(
                        "WRITE snapshots/N.part",
                        "DELETE snapshots/N.part",
                        "RENAME snapshots/N.snap.tmp",
                        "WRITE snapshots/N.snap.tmp",
                        "FSYNC snapshots/N.snap.tmp",
                        "RENAME snapshots/N.snap",
                        "DELETE snapshots/N.snap",
                        "FSYNC_DIRECTORY snapshots",
                        "FSYNC log/N.log.tmp",
                        "RENAME log/N.log",
                        "DELETE log/N.log",
                        "TRUNCATE log/N.log",
                        "FSYNC_DIRECTORY log",
                        "FSYNC hardstate",
                        "FSYNC identity.tmp",
                        "RENAME identity");
        assertThat(workload.notes).isEmpty();
        assertThat(workload.files.list("snapshots")).hasSize(1);
        assertThat(workload.storage().read(workload.log.get(0).index(), Integer.MAX_VALUE))
                .isEqualTo(workload.log);
    }
}
