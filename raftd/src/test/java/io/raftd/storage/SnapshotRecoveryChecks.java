package io.raftd.storage;

import static io.raftd.storage.SnapshotFixture.NOTHING;
import static io.raftd.storage.TestRecords.GENESIS;
import static io.raftd.storage.TestRecords.entries;
import static io.raftd.storage.TestRecords.last;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.port.Archive;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.Snapshot;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.archive.ArchiveDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks what the storage recovers after a crash of a {@link SnapshotWorkload}. */
final class SnapshotRecoveryChecks {
    private SnapshotRecoveryChecks() {}

    /**
     * Returns whether the acknowledged log contains the given entry, or starts directly after it.
     */
    private static boolean holds(SnapshotWorkload workload, Entry snapshot) {
        return workload.previous.equals(snapshot) || workload.log.contains(snapshot);
    }

    static void check(CrashableFiles image, SnapshotWorkload workload, String when) {
        Opened opened;
        try {
            opened = TestDirectory.open(image);
        } catch (StorageFailure failure) {
            assertThat(failure.kind())
                    .as("%s: %s", when, failure)
                    .isEqualTo(StorageFailure.Kind.REMOVED);
            assertThat(workload.retiring).as(when).isTrue();
            return;
        }
        if (opened.recovered().cluster() == null) {
            assertThat(workload.formed)
                    .as("%s: the cluster id may be missing only if the cluster never formed", when)
                    .isFalse();
            return;
        }
        @Nullable Entry snapshot = snapshot(opened, workload, when);
        List<Entry> found = log(opened);
        if (snapshot == null || holds(workload, snapshot)) {
            checkOld(opened.recovered().log(), found, workload, when);
        } else {
            assertThat(opened.recovered().log().firstIndex())
                    .as(when)
                    .isEqualTo(snapshot.index() + 1);
            assertThat(found)
                    .as("%s: entries after the snapshot", when)
                    .isIn(prefixes(entriesAfterReset(workload)));
        }
        checkHardState(opened.recovered().hardState(), snapshot, workload, when);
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
            HardState found, @Nullable Entry snapshot, SnapshotWorkload workload, String when) {
        Set<HardState> possible = new HashSet<>(Set.of(workload.hardState));
        possible.add(workload.nextHardState);
        if (snapshot != null && snapshot.term() > workload.hardState.term()) {
            possible.add(new HardState(snapshot.term(), null));
        }
        assertThat(found).as(when).isIn(possible);
    }

    private static @Nullable Entry snapshot(Opened opened, SnapshotWorkload workload, String when) {
        Snapshot found = opened.recovered().snapshot();
        if (found == null) {
            assertThat(workload.newest).as(when).isNull();
            return null;
        }
        for (Entry lastIncluded : Arrays.asList(workload.newest, workload.pending)) {
            if (lastIncluded != null
                    && found.equals(PeerSnapshot.after(lastIncluded).snapshot())) {
                assertThat(opened.restore(NOTHING))
                        .as(when)
                        .isEqualTo(BlobMachine.after(lastIncluded));
                return lastIncluded;
            }
        }
        throw new AssertionError(when + ": " + found + " is neither at " + workload.newest
                + " nor at " + workload.pending);
    }

    static List<Entry> log(Opened opened) {
        LogSummary log = opened.recovered().log();
        return log.lastIndex() < log.firstIndex()
                ? List.of()
                : opened.storage().read(log.firstIndex(), Integer.MAX_VALUE);
    }

    private static List<Entry> entriesAfterReset(SnapshotWorkload workload) {
        return workload.resettingTo == null ? List.of() : workload.next;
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
            LogSummary summary, List<Entry> found, SnapshotWorkload workload, String when) {
        List<Entry> acknowledged = workload.formed ? workload.log : List.of(GENESIS);
        long first = summary.firstIndex();
        long earliest = acknowledged.isEmpty()
                ? workload.previous.index() + 1
                : acknowledged.get(0).index();
        assertThat(first).as(when).isBetween(earliest, Math.max(workload.compactedTo, earliest));
        long replaced =
                workload.next.isEmpty() ? Long.MAX_VALUE : workload.next.get(0).index();
        List<Entry> agreed = acknowledged.stream()
                .filter(e -> e.index() >= first && e.index() < replaced)
                .toList();
        assertThat(found).as(when).hasSizeGreaterThanOrEqualTo(agreed.size());
        assertThat(found.subList(0, agreed.size())).as(when).isEqualTo(agreed);
        List<Entry> rest =
                acknowledged.stream().filter(e -> e.index() >= replaced).toList();
        Set<List<Entry>> tails = prefixes(rest);
        tails.addAll(prefixes(workload.next));
        assertThat(found.subList(agreed.size(), found.size())).as(when).isIn(tails);
        if (first > 1) {
            assertThat(summary.previousTerm())
                    .as(when)
                    .isEqualTo(acknowledged.stream()
                            .filter(e -> e.index() == first - 1)
                            .findFirst()
                            .orElse(workload.previous)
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

    /**
     * Checks that the entries in reach lead to the newest snapshot, as committed entries do.
     * Returns the first index in reach.
     */
    static long checkReach(CrashableFiles image, SnapshotWorkload workload, String when)
            throws IOException {
        Archive archive = new ArchiveDirectory(image);
        Archive.Retained retained = archive.retained(0);
        Entry last = null;
        for (long next = retained.firstIndex(); next <= retained.lastIndex(); next++) {
            Entry entry = archive.entries(next, next, 0).get(0);
            assertThat(entry).as(when).isEqualTo(workload.written.get(next));
            last = entry;
        }
        if (last != null) {
            assertThat(last).as(when).isIn(workload.newest, workload.pending);
        }
        return retained.firstIndex();
    }
}
