package io.raftd.storage;

import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.GENESIS;
import static io.raftd.storage.TestRecords.N1;
import static io.raftd.storage.TestRecords.entries;
import static io.raftd.storage.TestRecords.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.fixture.Sample;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Write;
import io.raftd.sim.files.Crash;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.sim.files.Operation;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.DataDirectory.Options;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs a fixed sequence of log writes many times, crashing at a different disk operation each time.
 * Recovery must find every acknowledged write.
 */
class CrashTest {
    private static final Options SMALL = new Options(64 << 10);
    private static final int POWER_LOSSES = 6;

    /** Drives the storage, and tracks which writes are acknowledged and which are pending. */
    private static final class Scenario {
        final CrashableFiles files;
        final List<String> notes = new ArrayList<>();
        boolean forming;
        boolean formed;
        HardState hardState = HardState.NONE;
        HardState nextHardState = HardState.NONE;
        List<Entry> log = List.of();

        /**
         * The entries being written. They replace all existing entries at or after their first
         * index.
         */
        List<Entry> next = List.of();

        private @Nullable DataDirectory open;

        Scenario(CrashableFiles files) {
            this.files = files;
        }

        DataDirectory storage() {
            DataDirectory directory = open;
            if (directory == null) {
                Opened opened = DataDirectories.open(
                        files, "n1", SMALL, TestRecords.ids(files.operations()));
                notes.addAll(opened.notes());
                directory = opened.storage();
                open = directory;
            }
            return directory;
        }

        void form() {
            forming = true;
            storage().form(CLUSTER, GENESIS);
            formed = true;
            log = List.of(GENESIS);
        }

        void persist(long term, List<List<Entry>> parts) {
            List<Write> writes = new ArrayList<>();
            if (term > hardState.term()) {
                nextHardState = new HardState(term, N1);
                writes.add(new Write(1, nextHardState, null, List.of()));
            }
            List<Entry> whole = new ArrayList<>(log);
            long from = log.size() + 1L;
            for (List<Entry> part : parts) {
                writes.add(new Write(2, null, null, part));
                long first = part.get(0).index();
                from = Math.min(from, first);
                whole = new ArrayList<>(whole.subList(0, (int) first - 1));
                whole.addAll(part);
            }
            next = whole.subList((int) from - 1, whole.size());
            storage().persist(writes);
            hardState = nextHardState;
            log = whole;
            next = List.of();
        }

        /**
         * Keeps the first {@code keep} entries, and replaces the rest of the log with new entries.
         */
        void append(long term, int keep, int count, int bytes) {
            persist(term, List.of(entries(log.get(keep - 1), term, count, bytes)));
        }

        void append(long term, int count, int bytes) {
            append(term, log.size(), count, bytes);
        }

        void idle() {
            storage().idle();
        }

        void close() {
            storage().close();
            open = null;
        }
    }

    private static void runWorkload(Scenario scenario) {
        scenario.storage();
        scenario.close();
        scenario.form();
        scenario.persist(1, List.of(entries(GENESIS, 1, 1, 10)));
        scenario.append(1, 3, 200);
        scenario.idle();
        List<Entry> a = entries(last(scenario.log), 2, 3, 100);
        List<Entry> b = entries(a.get(0), 3, 2, 700);
        scenario.persist(3, List.of(a, b));
        scenario.append(3, 2, 20_000);
        scenario.append(3, 3, 20_000);
        scenario.append(3, 1, 20);
        scenario.idle();
        scenario.append(3, 4, 30_000);
        scenario.append(4, 13, 2, 40);
        scenario.close();
        scenario.append(5, 4, 3, 600);
        scenario.append(5, 3, 25_000);
        scenario.append(6, 2, 1, 1);
        scenario.append(6, 1, 300_000);
        scenario.append(6, 2, 3);
        scenario.idle();
        scenario.close();
        scenario.storage();
    }

    private static void check(CrashableFiles image, Scenario scenario, String when) {
        Opened opened = DataDirectories.open(image, "n1", SMALL, TestRecords.ids(7));
        DataDirectory storage = opened.storage();
        if (opened.recovered().cluster() == null) {
            assertThat(scenario.formed)
                    .as("%s: the cluster id may be missing only if the cluster never formed", when)
                    .isFalse();
            assertThat(DataDirectories.open(image.powerLost(), "n1", SMALL, TestRecords.ids(6))
                            .recovered())
                    .as(when)
                    .isEqualTo(opened.recovered());
            return;
        }
        assertThat(scenario.forming).as(when).isTrue();
        HardState hardState = opened.recovered().hardState();
        assertThat(hardState).as(when).isIn(scenario.hardState, scenario.nextHardState);
        List<Entry> found = storage.read(1, Integer.MAX_VALUE);
        int agreed = scenario.next.isEmpty()
                ? scenario.log.size()
                : (int) scenario.next.get(0).index() - 1;
        if (scenario.log.isEmpty()) {
            assertThat(found).as(when).isEqualTo(List.of(GENESIS));
        } else {
            assertThat(found.size())
                    .as("%s: number of recovered entries", when)
                    .isGreaterThanOrEqualTo(agreed);
            assertThat(found.subList(0, agreed))
                    .as(when)
                    .isEqualTo(scenario.log.subList(0, agreed));
            List<Entry> tail = found.subList(agreed, found.size());
            assertThat(isPrefix(tail, scenario.next)
                            || isPrefix(tail, scenario.log.subList(agreed, scenario.log.size())))
                    .as(
                            "%s: the entries %s after index %d are a prefix of either the old"
                                    + " or the new entries",
                            when, tail, agreed)
                    .isTrue();
        }
        Opened again = DataDirectories.open(image.powerLost(), "n1", SMALL, TestRecords.ids(7));
        assertThat(again.recovered())
                .as("%s: recovered state after a further power loss", when)
                .isEqualTo(opened.recovered());
        assertThat(again.notes())
                .as("%s: recovery notes after a further power loss", when)
                .isEmpty();
        assertThat(opened.recovered().log().lastIndex())
                .as(when)
                .isEqualTo(last(found).index());
        assertThat(opened.recovered().log().lastCrc())
                .as(when)
                .isEqualTo(last(found).crc());
        long term = Math.max(9, hardState.term());
        List<Entry> more = entries(last(found), term, 2, 50);
        storage.persist(TestRecords.write(new HardState(term, null), more));
        CrashableFiles later = image.powerLost();
        List<Entry> all = DataDirectories.open(later, "n1", SMALL, TestRecords.ids(8))
                .storage()
                .read(last(found).index(), Integer.MAX_VALUE);
        assertThat(all).as(when).hasSize(3).startsWith(last(found)).endsWith(last(more));
    }

    private static boolean isPrefix(List<Entry> some, List<Entry> all) {
        return some.size() <= all.size() && some.equals(all.subList(0, some.size()));
    }

    /** Crashes the workload at its n-th disk operation. Returns null if the workload ends first. */
    private static @Nullable Scenario crashed(int n) {
        Scenario scenario = new Scenario(new CrashableFiles());
        scenario.files.faults().crashAt(n);
        try {
            runWorkload(scenario);
            return null;
        } catch (Crash crash) {
            return scenario;
        }
    }

    @Case("S40")
    @Test
    @Tag(Sample.TAG)
    void everyAcknowledgedWriteSurvivesACrashAtAnyChange() {
        int n = 1;
        for (Scenario scenario = crashed(n); scenario != null; scenario = crashed(++n)) {
            String when = "change " + n;
            check(scenario.files.killed(), scenario, when + ", killed");
            check(scenario.files.powerLost(), scenario, when + ", power lost");
            for (int seed = 0; seed < Sample.of(1, POWER_LOSSES); seed++) {
                check(
                        scenario.files.powerLost(new Random(seed)),
                        scenario,
                        when + ", power lost with seed " + seed);
            }
        }
        assertThat(n).isGreaterThan(150);
    }

    @Case("S40")
    @Test
    void crashDuringRecoveryLosesNoAcknowledgedWrite() {
        int n = 1;
        for (Scenario scenario = crashed(n); scenario != null; scenario = crashed(++n)) {
            int at = 1 + new Random(n).nextInt(12);
            recoverTwice(scenario, scenario.files.powerLost(new Random(n)), n, at);
            recoverTwice(scenario, scenario.files.killed(), n, at);
        }
    }

    private static void recoverTwice(Scenario scenario, CrashableFiles image, int n, int at) {
        image.faults().crashAt(at);
        try {
            DataDirectories.open(image, "n1", SMALL, TestRecords.ids(n));
        } catch (Crash crash) {
            String when = "change " + n + ", then change " + at + " of the recovery";
            check(image.killed(), scenario, when + ", killed");
            check(image.powerLost(), scenario, when + ", power lost");
            check(image.powerLost(new Random(1)), scenario, when + ", power lost with a seed");
        }
    }

    /** Kills the process at each fsync and rename, before the change is durable. */
    @Case("S39")
    @Test
    void recoversFromKillAtEveryFsyncAndRename() {
        Set<String> seen = new HashSet<>();
        boolean crashed = true;
        for (int n = 1; crashed; n++) {
            Scenario scenario = new Scenario(new CrashableFiles());
            int[] left = {n};
            scenario.files.faults().watch((operation, file) -> {
                boolean counts = operation.isFsync() || operation == Operation.RENAME;
                if (counts && --left[0] == 0) {
                    seen.add(operation + " " + file.replaceAll("\\d{20}", "N"));
                    throw new Crash();
                }
            });
            crashed = false;
            try {
                runWorkload(scenario);
            } catch (Crash crash) {
                crashed = true;
                check(scenario.files.killed(), scenario, "fsync " + n);
            }
        }
        assertThat(seen)
                .contains(
                        "FSYNC identity.tmp",
                        "RENAME identity",
                        "FSYNC_DIRECTORY ",
                        "FSYNC log/N.log.tmp",
                        "RENAME log/N.log",
                        "FSYNC_DIRECTORY log",
                        "FSYNC log/N.log",
                        "FSYNC hardstate");
    }

    @Test
    void workloadWithoutCrashNeedsNoRepair() {
        Scenario scenario = new Scenario(new CrashableFiles());
        runWorkload(scenario);
        assertThat(scenario.notes).isEmpty();
        assertThat(scenario.storage().read(1, Integer.MAX_VALUE)).isEqualTo(scenario.log);
        assertThat(scenario.files.list("log")).hasSizeGreaterThan(1);
    }
}
