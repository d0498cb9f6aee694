package io.raftd.storage;

import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.GENESIS;
import static io.raftd.storage.TestRecords.N1;
import static io.raftd.storage.TestRecords.entries;
import static io.raftd.storage.TestRecords.last;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.acceptance.Case;
import io.raftd.fixture.Sample;
import io.raftd.node.port.Archive;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.Write;
import io.raftd.sim.files.Crash;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.archive.ArchiveDirectory;
import io.raftd.storage.archive.Retention;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates a crash at each disk operation of a workload, and checks that the storage recovers. The
 * workload takes snapshots, installs snapshots from a peer, and compacts the log. It also resets
 * the log, which means replacing it with an empty log that follows a snapshot.
 */
class SnapshotCrashTest {
    private static final BlobMachine NOTHING = new BlobMachine(new byte[0]);
    private static final int POWER_LOSSES = 6;

    /** Drives the storage, and tracks which writes are acknowledged and which are pending. */
    private static final class Scenario {
        final CrashableFiles files;
        final List<String> notes = new ArrayList<>();
        boolean formed;
        HardState hardState = HardState.NONE;
        HardState nextHardState = HardState.NONE;

        /** The entry that precedes {@link #log}. */
        Entry previous = GENESIS;

        List<Entry> log = List.of();

        /**
         * The entries being written. They replace all stored entries at or after their first index.
         */
        List<Entry> next = List.of();

        /** The highest index at which the log may start. */
        long compactedTo = 1;

        /**
         * The last entry of the newest complete snapshot. For a snapshot that is still being
         * written or installed, the last entry is in {@link #pending}.
         */
        @Nullable
        Entry newest;

        @Nullable
        Entry pending;

        /** The last entry of the snapshot to which the log is being reset. Null outside a reset. */
        @Nullable
        Entry resettingTo;

        boolean retiring;
        DataDirectory.Options options = TestDirectory.SMALL;

        /** The last entry written for each index. */
        final Map<Long, Entry> written = new HashMap<>(Map.of(1L, GENESIS));

        private @Nullable DataDirectory open;

        Scenario(CrashableFiles files) {
            this.files = files;
        }

        DataDirectory storage() {
            DataDirectory directory = open;
            if (directory == null) {
                Opened opened = DataDirectories.open(
                        files, "n1", options, TestRecords.ids(files.operations()));
                notes.addAll(opened.notes());
                directory = opened.storage();
                open = directory;
            }
            return directory;
        }

        void restart() {
            storage().close();
            open = null;
            storage();
        }

        void form() {
            storage().form(CLUSTER, GENESIS);
            formed = true;
            log = List.of(GENESIS);
        }

        private List<Write> raise(long term) {
            if (term > hardState.term()) {
                nextHardState = new HardState(term, N1);
            }
            return List.of(new Write(1, nextHardState, null, List.of()));
        }

        /** Writes the entries. They replace all stored entries at or after their first index. */
        void append(List<Entry> entries) {
            List<Write> writes = new ArrayList<>(raise(last(entries).term()));
            writes.add(new Write(2, null, null, entries));
            next = entries;
            entries.forEach(entry -> written.put(entry.index(), entry));
            storage().persist(writes);
            hardState = nextHardState;
            List<Entry> whole = new ArrayList<>(log);
            whole.removeIf(e -> e.index() >= entries.get(0).index());
            whole.addAll(entries);
            log = whole;
            next = List.of();
        }

        void append(long term, int count, int bytes) {
            append(entries(last(log), term, count, bytes));
        }

        void write(long index) throws IOException {
            Entry entry = at(index);
            pending = entry;
            storage().snapshots().write(PeerSnapshot.point(entry), BlobMachine.after(entry));
            newest = entry;
            pending = null;
        }

        private Entry at(long index) {
            return log.get((int) (index - log.get(0).index()));
        }

        void stage(Entry lastIncluded, int from, int to) throws IOException {
            PeerSnapshot taken = PeerSnapshot.after(lastIncluded);
            int end = Math.min(to, taken.bytes().length);
            storage()
                    .snapshots()
                    .stage(taken.snapshot(), from, Arrays.copyOfRange(taken.bytes(), from, end));
        }

        void install(Entry lastIncluded) throws IOException {
            stage(lastIncluded, 0, 200);
            stage(lastIncluded, 200, 1 << 20);
            pending = lastIncluded;
            Snapshot snapshot = PeerSnapshot.after(lastIncluded).snapshot();
            assertThat(storage().snapshots().install(snapshot, NOTHING)).isTrue();
            assertThat(storage().snapshots().load(snapshot, NOTHING))
                    .isEqualTo(BlobMachine.after(lastIncluded));
            newest = lastIncluded;
            pending = null;
        }

        /** In one batch, writes {@code obsolete}, resets the log, and appends {@code entries}. */
        void reset(Entry lastIncluded, List<Entry> obsolete, List<Entry> entries) {
            List<Write> writes = new ArrayList<>(raise(lastIncluded.term()));
            Snapshot snapshot = PeerSnapshot.after(lastIncluded).snapshot();
            if (!obsolete.isEmpty()) {
                writes.add(new Write(2, null, null, obsolete));
            }
            writes.add(new Write(3, null, snapshot, entries));
            resettingTo = lastIncluded;
            entries.forEach(entry -> written.put(entry.index(), entry));
            next = entries;
            storage().persist(writes);
            hardState = nextHardState;
            previous = lastIncluded;
            log = entries;
            next = List.of();
            compactedTo = lastIncluded.index() + 1;
            resettingTo = null;
        }

        void compact(long first) {
            compactedTo = first;
            storage().compact(first);
        }

        void retain(@Nullable Entry... some) throws IOException {
            List<Snapshot> snapshots = new ArrayList<>();
            for (Entry e : some) {
                snapshots.add(PeerSnapshot.after(e).snapshot());
            }
            storage().snapshots().retain(snapshots);
        }
    }

    private static void runWorkload(Scenario scenario) throws IOException {
        scenario.form();
        scenario.append(1, 2, 30_000);
        scenario.append(1, 3, 20_000);
        scenario.write(4);
        scenario.append(1, 3, 20_000);
        scenario.storage().idle();
        scenario.write(7);
        scenario.compact(8);
        scenario.retain();
        List<Entry> theirs = entries(last(scenario.log), 2, 40, 90);
        scenario.stage(theirs.get(5), 0, 300);
        scenario.restart();
        scenario.stage(theirs.get(19), 0, 100);
        scenario.install(theirs.get(19));
        scenario.reset(
                theirs.get(19), entries(last(scenario.log), 1, 2, 50), theirs.subList(20, 22));
        scenario.append(theirs.subList(22, 40));
        scenario.append(2, 4, 20_000);
        scenario.write(45);
        scenario.retain(theirs.get(19));
        scenario.compact(46);
        scenario.storage().idle();
        scenario.append(2, 5, 25_000);
        conflict(scenario, 52, List.of());
        scenario.append(5, 6, 30_000);
        scenario.write(60);
        scenario.retain();
        scenario.compact(61);
        conflict(scenario, 63, entries(last(scenario.log), 5, 1, 10));
        scenario.restart();
        scenario.append(7, 2, 100);
        scenario.retiring = true;
        scenario.storage().retire();
    }

    /**
     * Makes the log differ from a peer's log from {@code index} on. Then installs the peer's
     * snapshot and appends the peer's later entries.
     */
    private static void conflict(Scenario scenario, long index, List<Entry> obsolete)
            throws IOException {
        long term = last(scenario.log).term() + 1;
        List<Entry> theirs = entries(scenario.at(index - 1), term + 1, 6, 150);
        scenario.append(entries(scenario.at(index - 1), term, 9, 12_000));
        Entry lastIncluded = theirs.get(3);
        scenario.install(lastIncluded);
        scenario.reset(
                lastIncluded, obsolete, obsolete.isEmpty() ? List.of() : theirs.subList(4, 6));
        if (obsolete.isEmpty()) {
            scenario.append(theirs.subList(4, 6));
        }
        scenario.retain();
    }

    /**
     * Returns whether the acknowledged log contains the given entry, or starts directly after it.
     */
    private static boolean holds(Scenario scenario, Entry snapshot) {
        return scenario.previous.equals(snapshot) || scenario.log.contains(snapshot);
    }

    private static void check(CrashableFiles image, Scenario scenario, String when) {
        Opened opened;
        try {
            opened = TestDirectory.open(image);
        } catch (StorageFailure failure) {
            assertThat(failure.kind())
                    .as("%s: %s", when, failure)
                    .isEqualTo(StorageFailure.Kind.REMOVED);
            assertThat(scenario.retiring).as(when).isTrue();
            return;
        }
        if (opened.recovered().cluster() == null) {
            assertThat(scenario.formed)
                    .as("%s: the cluster id may be missing only if the cluster never formed", when)
                    .isFalse();
            return;
        }
        @Nullable Entry snapshot = snapshot(opened, scenario, when);
        List<Entry> found = log(opened);
        if (snapshot == null || holds(scenario, snapshot)) {
            checkOld(opened.recovered().log(), found, scenario, when);
        } else {
            assertThat(opened.recovered().log().firstIndex())
                    .as(when)
                    .isEqualTo(snapshot.index() + 1);
            assertThat(found)
                    .as("%s: entries after the snapshot", when)
                    .isIn(prefixes(entriesAfterReset(scenario)));
        }
        checkHardState(opened.recovered().hardState(), snapshot, scenario, when);
        Opened again = TestDirectory.open(image.powerLost());
        assertThat(again.recovered())
                .as("%s: recovered state after a further power loss", when)
                .isEqualTo(opened.recovered());
        assertThat(again.notes())
                .as("%s: recovery notes after a further power loss", when)
                .isEmpty();
        checkStillUsable(
                opened, image, found.isEmpty() ? requireNonNull(snapshot) : last(found), when);
    }

    /**
     * Checks the recovered term and vote. They must be the acknowledged or the pending values. If
     * the snapshot has a newer term, that term without a vote is valid too.
     */
    private static void checkHardState(
            HardState found, @Nullable Entry snapshot, Scenario scenario, String when) {
        Set<HardState> possible = new HashSet<>(Set.of(scenario.hardState));
        possible.add(scenario.nextHardState);
        if (snapshot != null && snapshot.term() > scenario.hardState.term()) {
            possible.add(new HardState(snapshot.term(), null));
        }
        assertThat(found).as(when).isIn(possible);
    }

    private static @Nullable Entry snapshot(Opened opened, Scenario scenario, String when) {
        Snapshot found = opened.recovered().snapshot();
        if (found == null) {
            assertThat(scenario.newest).as(when).isNull();
            return null;
        }
        for (Entry lastIncluded : Arrays.asList(scenario.newest, scenario.pending)) {
            if (lastIncluded != null
                    && found.equals(PeerSnapshot.after(lastIncluded).snapshot())) {
                assertThat(opened.restore(NOTHING))
                        .as(when)
                        .isEqualTo(BlobMachine.after(lastIncluded));
                return lastIncluded;
            }
        }
        throw new AssertionError(when + ": " + found + " is neither at " + scenario.newest
                + " nor at " + scenario.pending);
    }

    private static List<Entry> log(Opened opened) {
        LogSummary log = opened.recovered().log();
        return log.lastIndex() < log.firstIndex()
                ? List.of()
                : opened.storage().read(log.firstIndex(), Integer.MAX_VALUE);
    }

    private static List<Entry> entriesAfterReset(Scenario scenario) {
        return scenario.resettingTo == null ? List.of() : scenario.next;
    }

    private static Set<List<Entry>> prefixes(List<Entry> entries) {
        Set<List<Entry>> prefixes = new HashSet<>();
        for (int size = 0; size <= entries.size(); size++) {
            prefixes.add(entries.subList(0, size));
        }
        return prefixes;
    }

    /** Checks that all acknowledged entries remain, except those being replaced or compacted. */
    private static void checkOld(
            LogSummary summary, List<Entry> found, Scenario scenario, String when) {
        List<Entry> acknowledged = scenario.formed ? scenario.log : List.of(GENESIS);
        long first = summary.firstIndex();
        long earliest = acknowledged.isEmpty()
                ? scenario.previous.index() + 1
                : acknowledged.get(0).index();
        assertThat(first).as(when).isBetween(earliest, Math.max(scenario.compactedTo, earliest));
        long replaced =
                scenario.next.isEmpty() ? Long.MAX_VALUE : scenario.next.get(0).index();
        List<Entry> agreed = acknowledged.stream()
                .filter(e -> e.index() >= first && e.index() < replaced)
                .toList();
        assertThat(found).as(when).hasSizeGreaterThanOrEqualTo(agreed.size());
        assertThat(found.subList(0, agreed.size())).as(when).isEqualTo(agreed);
        List<Entry> rest =
                acknowledged.stream().filter(e -> e.index() >= replaced).toList();
        Set<List<Entry>> tails = prefixes(rest);
        tails.addAll(prefixes(scenario.next));
        assertThat(found.subList(agreed.size(), found.size())).as(when).isIn(tails);
        if (first > 1) {
            assertThat(summary.previousTerm())
                    .as(when)
                    .isEqualTo(acknowledged.stream()
                            .filter(e -> e.index() == first - 1)
                            .findFirst()
                            .orElse(scenario.previous)
                            .term());
        }
    }

    /** Checks that the recovered node can append, take a snapshot, compact and recover again. */
    private static void checkStillUsable(
            Opened opened, CrashableFiles image, Entry last, String when) {
        DataDirectory storage = opened.storage();
        long term = Math.max(20, opened.recovered().hardState().term());
        List<Entry> more = entries(last, term, 2, 50);
        storage.persist(TestRecords.write(new HardState(term, null), more));
        try {
            storage.snapshots()
                    .write(PeerSnapshot.point(more.get(0)), BlobMachine.after(more.get(0)));
            storage.snapshots().retain(List.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        storage.compact(more.get(0).index() + 1);
        CrashableFiles later = image.powerLost();
        assertThat(later.list("snapshots"))
                .as(when)
                .filteredOn(n -> n.endsWith("p"))
                .hasSize(1);
        Opened reopened = TestDirectory.open(later);
        assertThat(reopened.notes()).as(when).isEmpty();
        assertThat(reopened.restore(NOTHING)).as(when).isEqualTo(BlobMachine.after(more.get(0)));
        assertThat(reopened.storage().read(more.get(0).index(), 1 << 20))
                .as(when)
                .isEqualTo(more);
    }

    /** Crashes the workload at its n-th disk operation. Returns null if the workload ends first. */
    private static @Nullable Scenario crashed(int n) throws IOException {
        return crashed(n, TestDirectory.SMALL);
    }

    private static @Nullable Scenario crashed(int n, DataDirectory.Options options)
            throws IOException {
        Scenario scenario = new Scenario(new CrashableFiles());
        scenario.options = options;
        scenario.files.faults().crashAt(n);
        try {
            runWorkload(scenario);
            return null;
        } catch (Crash crash) {
            return scenario;
        }
    }

    @Case("S25")
    @Test
    @Tag(Sample.TAG)
    void aCrashAtAnyChangeLeavesTheOldStateOrTheNew() throws IOException {
        int stride = Sample.of(5, 1);
        int n = 1;
        for (Scenario scenario = crashed(n); scenario != null; scenario = crashed(n += stride)) {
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
        assertThat(n).isGreaterThan(200);
    }

    @Case("S25/archive")
    @Tag("slow")
    @Test
    void withAnArchiveACrashLeavesTheSameStatesAndATrueReach() throws IOException {
        DataDirectory.Options archiving =
                new DataDirectory.Options(64 << 10, new Retention(Duration.ofDays(1), 1 << 30));
        Set<Long> archivedStarts = new HashSet<>();
        int n = 1;
        for (Scenario scenario = crashed(n, archiving);
                scenario != null;
                scenario = crashed(++n, archiving)) {
            for (CrashableFiles image :
                    List.of(scenario.files.killed(), scenario.files.powerLost(new Random(n)))) {
                long start = checkReach(image, scenario, "change " + n);
                if (image.list("archive").stream().anyMatch(name -> name.endsWith(".log"))) {
                    archivedStarts.add(start);
                }
                check(image, scenario, "change " + n);
            }
        }
        assertThat(archivedStarts)
                .as("with and without a gap before the log")
                .contains(1L)
                .hasSizeGreaterThan(1);
    }

    /**
     * Checks that the entries in reach lead to the newest snapshot, as committed entries do.
     * Returns the first index in reach.
     */
    private static long checkReach(CrashableFiles image, Scenario scenario, String when)
            throws IOException {
        Archive archive = new ArchiveDirectory(image);
        Archive.Reach reach = archive.reach(0);
        Entry last = null;
        for (long next = reach.firstIndex(); next <= reach.lastIndex(); next++) {
            Entry entry = archive.entries(next, next, 0).get(0);
            assertThat(entry).as(when).isEqualTo(scenario.written.get(next));
            last = entry;
        }
        if (last != null) {
            assertThat(last).as(when).isIn(scenario.newest, scenario.pending);
        }
        return reach.firstIndex();
    }

    @Case("S25")
    @Test
    @Tag("slow")
    void crashDuringRecoveryLeavesOldOrNewState() throws IOException {
        int n = 1;
        for (Scenario scenario = crashed(n); scenario != null; scenario = crashed(++n)) {
            recoverTwice(scenario, scenario.files.powerLost(new Random(n)), n);
            recoverTwice(scenario, scenario.files.killed(), n);
        }
    }

    /**
     * Simulates a second crash during recovery, and then recovers again. If recovery resets the log
     * or deletes a segment, the test tries a crash at every disk operation. Otherwise it tries
     * every 40th operation.
     */
    private static void recoverTwice(Scenario scenario, CrashableFiles image, int n) {
        CrashableFiles whole = image.killed();
        boolean all;
        try {
            all = TestDirectory.open(whole).notes().stream().anyMatch(s -> s.contains("new log"))
                    || image.list("log").stream()
                            .anyMatch(f ->
                                    f.endsWith(".log") && !whole.list("log").contains(f));
        } catch (StorageFailure removed) {
            assertThat(scenario.retiring).isTrue();
            return;
        }
        for (int at = all ? 1 : 1 + n % 40; at <= whole.operations(); at += all ? 1 : 40) {
            CrashableFiles broken = image.killed();
            broken.faults().crashAt(at);
            assertThatThrownBy(() -> TestDirectory.open(broken)).isInstanceOf(Crash.class);
            String when = "change " + n + ", then change " + at + " of the recovery";
            check(broken.killed(), scenario, when + ", killed");
            check(broken.powerLost(), scenario, when + ", power lost");
            check(broken.powerLost(new Random(1)), scenario, when + ", power lost with seed 1");
            int seed = 1000 * n + at;
            check(
                    broken.powerLost(new Random(seed)),
                    scenario,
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
            d.storage().snapshots().install(taken.snapshot(), NOTHING);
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
        Scenario scenario = new Scenario(new CrashableFiles());
        Set<String> changes = new HashSet<>();
        scenario.files
                .faults()
                .watch((operation, file) -> changes.add(
                        operation + " " + file.replaceAll("\\d{20}(-\\d+)?(-[0-9a-f]{16})?", "N")));
        runWorkload(scenario);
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
        assertThat(scenario.notes).isEmpty();
        assertThat(scenario.files.list("snapshots")).hasSize(1);
        assertThat(scenario.storage().read(scenario.log.get(0).index(), Integer.MAX_VALUE))
                .isEqualTo(scenario.log);
    }
}
