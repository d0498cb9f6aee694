package io.raftd.kv;

import static io.raftd.kv.TestCommands.restoreOf;
import static io.raftd.kv.TestCommands.unconditional;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.fixture.Sample;
import io.raftd.keys.KeyRange;
import io.raftd.keys.LockKeys;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.Comparison;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.MvccCommand.Compact;
import io.raftd.kv.command.MvccCommand.Expire;
import io.raftd.kv.command.MvccCommand.Grant;
import io.raftd.kv.command.MvccCommand.LimitHistory;
import io.raftd.kv.command.MvccCommand.Revoke;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.RestoreStep.Commit;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionOp.Detail;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.kv.command.TransactionOp.Range;
import io.raftd.kv.history.ChangeCursor;
import io.raftd.kv.mvcc.KeyCount;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.kv.mvcc.KeyTable;
import io.raftd.kv.mvcc.KeyView;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.kv.tree.StateHash;
import io.raftd.raft.model.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What readers see while the store goes on, and while it applies a large entry in slices. */
class StoreReaderTest {
    private static final KeyRange ALL = KeyRange.prefix(new byte[0]);
    private static final int SLICE = 100 * WorkBudget.KEY;
    private static final int KEYS = 5000;

    private final TestLog log = new TestLog();
    private final KeyValueStore store = new KeyValueStore();

    /** Sums up the keys of a view, and checks that counting them gives the same number. */
    private static long contents(KeyView view) {
        StateHash hash = new StateHash(0);
        long keys = 0;
        for (KeyCursor cursor = view.cursor(ALL); cursor.advance(); ) {
            while (!cursor.resolve(new WorkBudget(SLICE))) {
                assertThat(view.isLost()).isFalse();
            }
            if (cursor.exists()) {
                keys++;
                add(hash, cursor.item());
            }
        }
        KeyCount count = view.count(ALL);
        while (count.advance(new WorkBudget(SLICE))) {}
        assertThat(count.value()).isEqualTo(keys);
        return hash.end();
    }

    private static void add(StateHash hash, @Nullable Item item) {
        if (item != null) {
            hash.add(item.key()).add(item.value()).add(item.modRevision()).add(item.lease());
        }
    }

    private long contents(long revision) {
        try (KeyView view = store.reader().keys(revision)) {
            return contents(view);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    @Tag(Sample.TAG)
    void eachRevisionLooksTheSameWheneverItIsRead(long seed) {
        RandomLog entries = new RandomLog(seed, 2);
        SplittableRandom random = new SplittableRandom(seed);
        Map<Long, Long> seen = new TreeMap<>();
        ArrayDeque<Runnable> later = new ArrayDeque<>();
        for (int i = 0; i < Sample.of(300, 1500); i++) {
            Entry entry = entries.next(store.reader().revision());
            boolean done = false;
            while (!done) {
                done = store.apply(entry, new WorkBudget(random.nextInt(1, 4 * SLICE))) != null;
                StoreReader reader = store.reader();
                long revision = random.nextBoolean()
                        ? reader.revision()
                        : random.nextLong(
                                Math.max(0, reader.oldestRetained() - 1), reader.revision() + 1);
                KeyView keys = reader.keys(revision);
                long expected = seen.computeIfAbsent(keys.revision(), _ -> contents(keys));

                later.add(() -> {
                    assertThat(contents(keys))
                            .as("revision %d", keys.revision())
                            .isEqualTo(expected);
                    keys.close();
                });
                while (later.size() > (i / 100 % 2 == 0 ? 0 : 30)) {
                    later.remove().run();
                }
            }
        }
    }

    private CommandResult apply(Command command) {
        return store.apply(log.command(SessionStamp.NONE, command));
    }

    private static TransactionOp put(String key, long lease) {
        return new TransactionOp.Put(
                TestLog.bytes(key),
                new byte[10],
                lease == 0 ? Expiry.NEVER : Expiry.LEASE,
                lease,
                false);
    }

    private void fill() {
        store.apply(log.raise());
        apply(new Grant(1, 1000));
        for (int i = 0; i < KEYS; i++) {
            apply(unconditional(put("key" + i, 1)));
        }
    }

    /** Applies a command, and checks after each slice that readers see all of it or nothing. */
    private void applyInSlices(Command command, long keysAfter) {
        Entry entry = log.command(new SessionStamp(TestLog.session(1), 1, 1, 0), command);
        long revision = store.reader().revision();
        long before = contents(0);
        int unseen = 0;
        while (store.apply(entry, new WorkBudget(SLICE)) == null) {
            if (store.reader().revision() == revision) {
                unseen++;
                assertThat(contents(0)).isEqualTo(before);
                assertThat(store.reader().leases().get(1, 0)).isNotNull();
            } else {
                assertThat(totals().keys()).isEqualTo(keysAfter);
            }
        }
        assertThat(unseen).isGreaterThanOrEqualTo(KEYS * WorkBudget.KEY / SLICE - 1);
        assertThat(totals().revision()).isEqualTo(revision + 1);
        assertThat(totals().keys()).isEqualTo(keysAfter);
    }

    private QueryResult.Totals totals() {
        return (QueryResult.Totals) store.query(new Query.Totals());
    }

    @Test
    void rangeDeleteIsAppliedInSlices() {
        fill();
        applyInSlices(unconditional(new TransactionOp.Delete(ALL, false), put("new", 0)), 1);
    }

    @Test
    void revocationIsAppliedInSlices() {
        fill();
        applyInSlices(new Revoke(1, TestLog.bytes("key")), 0);
    }

    @Test
    void expiryIsAppliedInSlices() {
        fill();
        log.timeMs = 2000;
        applyInSlices(new Expire(), 0);
    }

    @Test
    void commitOfARestoreIsAppliedInSlices() {
        fill();
        UUID id = new UUID(1, 1);
        store.apply(log.command(
                new SessionStamp(TestLog.session(2), 1, 1, 0), restoreOf(new RestoreTotals(), id)));
        applyInSlices(new Commit(id), KEYS);
    }

    @Test
    void newestRevisionOutlivesTheLimit() {
        fill();
        long before = contents(0);
        apply(new LimitHistory(1000));
        apply(unconditional(new TransactionOp.Delete(ALL, false)));
        long revision = totals().revision();
        assertThat(totals().historyBytes()).isZero();
        assertThat(store.reader().oldestRevision()).isEqualTo(revision);
        assertThat(contents(revision - 1)).isEqualTo(before);
        ChangeCursor last = store.reader().changes(revision, KEYS - 1, null);
        assertThat(last.advance(new WorkBudget(0)) && last.endsRevision()).isTrue();
        assertThat(last.key()).isEqualTo(TestLog.bytes("key999"));
        apply(unconditional(put("new", 0)));
        assertThat(store.reader().oldestRetained()).isEqualTo(revision + 1);
        assertThat(store.keys().history().tombstones().bytes()).isZero();
    }

    @Test
    void retainedChangesOutliveACompaction() {
        fill();
        store.reader().retainFrom(100);
        apply(new Compact(200));
        assertThat(store.reader().oldestRevision()).isEqualTo(200);
        assertThat(store.reader().oldestRetained()).isEqualTo(100);
        store.reader().retainFrom(Long.MAX_VALUE);
        store.apply(log.noop());
        assertThat(store.reader().oldestRetained()).isEqualTo(200);
    }

    @Test
    void countAtAnOldRevisionVisitsOnlyThePagesWithNewKeys() {
        fill();
        long revision = totals().revision();
        for (int i = 0; i < KEYS; i++) {
            apply(unconditional(put("key" + i, 0)));
        }
        apply(unconditional(put("key2new", 0)));
        try (KeyView view = store.reader().keys(revision)) {
            KeyCount count = view.count(ALL);
            int steps = 0;
            while (count.advance(new WorkBudget(SLICE))) {
                steps++;
            }
            assertThat(count.value()).isEqualTo(KEYS);
            assertThat(steps).isLessThan(KEYS / 20);
        }
    }

    @Test
    void countsLocksAndTheirWaiters() throws IOException {
        store.apply(log.raise());
        for (String key : List.of("a/1", "a/2", "a/3", "b/1", "a/1", "no-queue")) {
            apply(unconditional(put(LockKeys.PREFIX + key, 0)));
        }
        assertThat(List.of(totals().locks(), totals().lockWaiters())).containsExactly(2L, 2L);
        apply(unconditional(new TransactionOp.Delete(
                KeyRange.prefix(TestLog.bytes(LockKeys.queue("a"))), false)));
        KeyTable loaded = TestLog.readStore(
                        new ByteArrayInputStream(TestLog.snapshot(store.view())))
                .keys()
                .table();
        assertThat(List.of(totals().locks(), totals().lockWaiters())).containsExactly(1L, 0L);
        assertThat(List.of(loaded.locks(), loaded.lockWaiters())).containsExactly(1L, 0L);
    }

    @Test
    void onlyRepeatedPassesOverTheKeysAreTooCostly() {
        fill();
        Comparison all = new Comparison(
                ALL, Comparison.Target.VERSION, Comparison.Relation.GREATER, 0, new byte[0]);
        Transaction comparing = new Transaction(
                Stream.generate(() -> all).limit(64).toList(), List.of(put("a", 0)), List.of());
        Transaction counting =
                unconditional(Stream.generate(() -> new Range(ALL, 0, 0, Detail.NONE, true))
                        .limit(64)
                        .toArray(TransactionOp[]::new));
        assertThat(isExcessive(comparing, 1)).isFalse();
        assertThat(isExcessive(comparing, 64)).isTrue();
        assertThat(isExcessive(counting, 64)).isFalse();
    }

    private boolean isExcessive(Transaction nested, int times) {
        Transaction outer = unconditional(
                Stream.generate(() -> nested).limit(times).toArray(TransactionOp[]::new));
        return ((QueryResult.Cost) store.query(new Query.Cost(outer))).excessive();
    }
}
