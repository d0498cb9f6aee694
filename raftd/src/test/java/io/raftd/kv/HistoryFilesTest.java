package io.raftd.kv;

import static io.raftd.kv.TestCommands.importOf;
import static io.raftd.kv.TestCommands.unconditional;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.keys.KeyRange;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionResult;
import io.raftd.kv.mvcc.KeyView;
import io.raftd.raft.model.Entry;
import io.raftd.sim.files.Crash;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.sim.files.Operation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a store whose history is in files with plain lists, through crashes and damage. */
@ParameterizedClass(name = "level {0}")
@ValueSource(ints = {4, 5})
class HistoryFilesTest extends HistoryModel {
    HistoryFilesTest(int level) {
        this.level = level;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void historySurvivesPowerLosses(boolean trimmed) throws IOException {
        start(trimmed);
        for (int round = 0; round < 4; round++) {
            write(200 * round);
            byte[] snapshot = node.snapshot();
            write(100);
            assertThat(verify(node)).isZero();
            node = restart(node.disk.powerLost(), snapshot);
            assertThat(verify(node)).isZero();
            assertThat(node.warnings).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void crashAtEveryWriteLosesNoChange(boolean trimmed) throws IOException {
        start(trimmed);
        write(60);
        byte[] first = node.snapshot();
        CrashableFiles before = node.disk.killed();
        write(50);
        apply(new MvccCommand.Compact(50));
        write(50);
        int crashes = 0;
        for (boolean crashed = true; crashed; crashes++) {
            CrashableFiles disk = before.killed();
            byte[] newest = first;
            disk.faults().crashAt(crashes + 1);
            try {
                FiledStore running = new FiledStore(disk).load(first);
                running.store.loadedAt(level);
                for (Entry entry :
                        entries.subList((int) running.store.appliedIndex(), entries.size())) {
                    running.apply(entry);
                    if (entry.index() % 45 == 0) {
                        newest = running.snapshot();
                        running.directory.retainFrom(entry.index());
                    }
                }
                crashed = false;
            } catch (Crash expected) {
                assertThat(verify(restart(disk.killed(), newest))).isEqualTo(50);
            }
            assertThat(verify(restart(disk.powerLost(new Random(crashes)), newest)))
                    .isEqualTo(50);
        }
        assertThat(crashes).isGreaterThan(20);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void historyBeginsAfterAnImportAndAfterAnAdvance(boolean trimmed) throws IOException {
        start(trimmed);
        byte[] empty = node.snapshot();
        UUID id = new UUID(1, 1);
        RestoreStep.Pair pair = new RestoreStep.Pair(
                TestLog.bytes("k0"), new byte[9], new RestoreStep.Origin(7, 70, 3, 0));
        RestoreTotals totals = new RestoreTotals();
        totals.add(pair);
        long sequence = 0;
        for (Command step : List.of(
                importOf(totals, id, 5_000_000),
                new RestoreStep.Batch(id, 0, List.of(pair)),
                new RestoreStep.Commit(id))) {
            entries.add(log.command(new SessionStamp(id, ++sequence, sequence, 0), step));
            node.apply(entries.getLast());
        }
        keys.put("k0", new Item(pair.key(), pair.value(), 7, 70, 3));
        for (long skipped : List.of(5_000_000L, 9_000_000_000L)) {
            apply(new MvccCommand.Advance(skipped));
            revision = skipped;
            states.put(revision, List.copyOf(keys.values()));
            write(200);
            assertThat(verify(restart(node.disk.powerLost(), empty))).isEqualTo(skipped + 1);
            byte[] snapshot = node.snapshot();
            write(50);
            node = restart(node.disk.powerLost(), snapshot);
            assertThat(verify(node)).isEqualTo(skipped + 1);
            assertThat(node.warnings).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(Damage.class)
    void damageCostsOnlyTheOlderChanges(Damage damage) throws IOException {
        start(true);
        write(400);
        byte[] snapshot = node.snapshot();
        long snapshotRevision = revision;
        List<String> files = node.files();
        write(20);
        long oldest = 1;
        for (String file : files.subList(1, files.size() - 1)) {
            CrashableFiles disk = node.disk.powerLost();
            damage(disk, file, damage);
            FiledStore restarted = restart(disk, snapshot);
            assertThat(restarted.warnings).hasSize(1);
            long found = verify(restarted);
            assertThat(found).isBetween(oldest, snapshotRevision + 1);
            // From level 5 on, a later file may have fewer back-references than an earlier one.
            oldest = level == 4 ? found : 2;
        }
        damage(node.disk, files.get(2), damage);
        // Here, all changes are near enough to refer to the damaged ones.
        assertThat(verify(node))
                .isBetween(2L, level == 4 ? snapshotRevision / 2 : snapshotRevision);
        assertThat(node.warnings)
                .isNotEmpty()
                .allMatch(text -> text.contains("no key is affected"));
        assertThat(verify(restart(new CrashableFiles(), snapshot))).isEqualTo(snapshotRevision + 1);
    }

    @Test
    void historyTrimmedAfterTheSnapshotDoesNotCountAsDamaged() throws IOException {
        start(true);
        write(100);
        byte[] snapshot = node.snapshot();
        write(200);
        apply(new MvccCommand.TrimHistory(revision));
        node.finishJobs();
        FiledStore restarted = restart(node.disk.killed(), snapshot);
        assertThat(verify(restarted)).isEqualTo(revision);
        assertThat(restarted.warnings).isEmpty();
    }

    @Test
    void manyReadsOfThePastShareTheMemoryForReadingAhead() {
        node = new FiledStore(new CrashableFiles(), new StoreHeap(0, 256 << 10, Long.MAX_VALUE));
        start(true);
        write(1500);
        List<KeyView> views = IntStream.range(0, 30)
                .mapToObj(i -> node.store.reader().keys(700))
                .toList();
        views.forEach(view -> verify(node, view));
        assertThat(views.stream().mapToLong(KeyView::retainedBytes).sum())
                .isBetween(1L, node.store.reader().viewBytes());
    }

    @Test
    void completeFilesReachTheDiskBeforeAnySnapshot() {
        List<String> fsynced = new ArrayList<>();
        List<Runnable> flushes = new ArrayList<>();
        node.directory.flushingOn(flushes::add);
        node.disk.faults().watch((operation, file) -> {
            if (operation == Operation.FSYNC) {
                fsynced.add(file);
            }
        });
        start(true);
        write(400);
        assertThat(fsynced).isEmpty();
        flushes.forEach(Runnable::run);
        assertThat(fsynced)
                .isNotEmpty()
                .isEqualTo(node.files().subList(0, node.files().size() - 1));
    }

    @Test
    void filesOfAnotherStoreAreRejected() throws IOException {
        HistoryFilesTest other = new HistoryFilesTest(level);
        other.random.setSeed(2);
        for (HistoryFilesTest each : List.of(this, other)) {
            each.start(true);
            each.put("same", 10);
        }
        other.node.snapshot();
        assertThat(verify(restart(other.node.disk, node.snapshot()))).isEqualTo(revision + 1);
    }

    @Test
    void transactionTakesEffectAlthoughItsOldRevisionIsLost() throws IOException {
        start(true);
        write(400);
        byte[] snapshot = node.snapshot();
        FiledStore damaged = restart(node.disk.killed(), snapshot);
        damaged.files().forEach(damaged.disk::remove);
        FiledStore without = restart(new CrashableFiles(), snapshot);
        TransactionResult full = (TransactionResult) apply(unconditional(
                new TransactionOp.Delete(FiledStore.ALL, false),
                new TransactionOp.Range(FiledStore.ALL, 100, 0, TransactionOp.Detail.FULL, true)));
        assertThat(full.results().get(1).items())
                .usingRecursiveComparison()
                .isEqualTo(states.get(100L));
        for (FiledStore replica : List.of(damaged, without)) {
            assertThat(replica.apply(entries.getLast())).isEqualTo(full.summary());
            assertThat(replica.store.digest()).isEqualTo(node.store.digest());
        }
    }

    @Test
    void transactionThatReadsTheFilesIsCostly() {
        start(true);
        write(400);
        assertThat(costOfReading(revision - 1).visits()).isLessThan(10);
        assertThat(costOfReading(10).visits()).isGreaterThan(1_000_000);
        assertThat(costOfReading(10).excessive()).isFalse();
    }

    @Test
    void oldValueOfAKeyThatChangedOnceTakesAboutOneRead() {
        start(true);
        int count = 300;
        for (int i = 0; i < 2 * count; i++) {
            put("k" + i * 7 % count, 1000);
        }
        node.finishJobs();
        long before = node.disk.reads();
        try (KeyView view = node.store.reader().keys(revision - count)) {
            assertThat(node.items(view).orElseThrow()).hasSize(count);
        }
        assertThat(node.disk.reads() - before).isBetween(count / 2L, count * 3L / 2);
    }

    private QueryResult.Cost costOfReading(long at) {
        return (QueryResult.Cost)
                node.store.query(new Query.Cost(unconditional(new TransactionOp.Range(
                        KeyRange.of(TestLog.bytes("k0")),
                        at,
                        0,
                        TransactionOp.Detail.FULL,
                        false))));
    }

    @Test
    void snapshotWithALedgerIsNeverWrittenFromDamagedFiles() throws IOException {
        start(false);
        byte[] snapshot = node.snapshot();
        write(400);
        damage(node.disk, node.files().get(1), Damage.FLIPPED);
        assertThatThrownBy(node::snapshot).hasMessageContaining("raftctl kv compact");
        assertThat(verify(restart(node.disk.killed(), snapshot))).isZero();
    }

    @Test
    void viewKeepsItsChangesOnDiskUntilItIsClosed() {
        start(true);
        write(400);
        try (KeyView view = node.store.reader().keys(100)) {
            apply(new MvccCommand.TrimHistory(revision));
            node.finishJobs();
            verify(node, view);
        }
        node.store.checkFiles();
        node.finishJobs();
        assertThat(node.disk.used()).isLessThanOrEqualTo(2 * FiledStore.FILE);
    }

    @Test
    void historyGivesWayWhenTheDiskFills() {
        node = new FiledStore(new CrashableFiles(), new StoreHeap(0, 64 << 10, Long.MAX_VALUE));
        node.disk.space().limit(1 << 20);
        start(true);
        write(1500);
        node.finishJobs();
        assertThat(node.disk.used()).isBetween(150L << 10, 200L << 10);
        node.disk.space().limit(0);
        write(500);
        assertThat(node.store.keys().history().heapBytes()).isLessThan(FiledStore.BUFFER);
        assertThat(node.warnings).singleElement().asString().contains("cannot write the history");
        node.disk.space().limit(1 << 20);
        node.store.checkFiles();
        node.finishJobs();
        write(200);
        assertThat(verify(node)).isBetween(1500L, revision - 200);
    }

    @Test
    void descriptionsOfChunksStayWithinTheHeap() throws IOException {
        StoreHeap tight = new StoreHeap(0, 0, Long.MAX_VALUE);
        node = new FiledStore(new CrashableFiles(), tight);
        start(true);
        IntStream.range(0, 1500).forEach(i -> put("k", 1500));
        byte[] snapshot = node.snapshot();
        for (FiledStore filed :
                List.of(new FiledStore(node.disk.killed(), tight).load(snapshot), node)) {
            filed.store.checkFiles();
            assertThat(filed.store.keys().history().heapBytes()).isLessThan(2 * FiledStore.BUFFER);
            assertThat(verify(filed)).isBetween(600L, 800L);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void forgottenTombstonesFailOldReadsButNotWatches(boolean trimmed) throws IOException {
        node = new FiledStore(new CrashableFiles(), new StoreHeap(0, 8 << 10, Long.MAX_VALUE));
        start(trimmed);
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 150; i++) {
                put("k" + i, 10);
            }
            delete(round == 0 ? "k" : "k10");
            assertThat(node.store.keys().history().tombstones().bytes()).isLessThan(8 << 10);
        }
        assertThat(node.store.reader().check(151))
                .isEqualTo(new Declined(Declined.Cause.COMPACTED, 152));
        assertThat(verify(node)).isZero();
        byte[] snapshot = node.snapshot();
        assertThat(verify(restart(node.disk.killed(), snapshot))).isZero();
        write(1500);
        assertThat(node.store.reader().oldestViewable()).isBetween(153L, revision - 1);
        assertThat(verify(node)).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 10, Integer.MAX_VALUE})
    void receiverKeepsAsMuchHistoryAsHasArrived(int chunks) throws IOException {
        start(true);
        write(100);
        byte[] old = node.snapshot();
        FiledStore follower = restart(node.disk.killed(), old);
        write(300);
        byte[] snapshot = node.snapshot();
        long index = node.store.appliedIndex();
        long back = send(follower, index, chunks);
        assertThat(verify(restart(follower.disk.killed(), old))).isZero();
        follower.directory.receiver().markReceived(index);
        write(10);
        FiledStore installed = restart(follower.disk.powerLost(), snapshot);
        long oldest = verify(installed);
        switch (chunks) {
            case 0 -> assertThat(oldest).isEqualTo(402);
            case Integer.MAX_VALUE -> assertThat(oldest).isZero();
            default -> assertThat(oldest).isBetween(2L, level == 4 ? 402L - chunks : 402);
        }
        assertThat(installed.disk.used()).isLessThan(back + 2 * FiledStore.FILE);
    }
}
