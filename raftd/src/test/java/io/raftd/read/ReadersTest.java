package io.raftd.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.DrivenStore;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionResult;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.server.call.ResultEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a read loses its views, and what a transaction's operations are shown. */
class ReadersTest {
    private static final KeyRange ALL = KeyRange.prefix(new byte[0]);

    private final DrivenStore store = new DrivenStore(new KeyValueStore());
    private final Readers readers = new Readers(store.local());
    private final List<String> losses = new ArrayList<>();

    private Reader open(String name) {
        Reader reader = readers.open(loss -> losses.add(name + " " + loss));
        reader.view(reader.revision());
        return reader;
    }

    private void overwriteAll() {
        for (int i = 0; i < 100; i++) {
            store.put(10_000, "k" + i);
        }
    }

    @Test
    void readThatStandsStillLosesItsViews() {
        Reader moving = open("moving");
        open("still");
        for (long now = 0; now <= 3 * Readers.STALL_NS; now += Readers.STALL_NS / 2) {
            moving.touch();
            readers.review(now, Long.MAX_VALUE);
        }
        assertThat(losses).containsExactly("still STALLED");
    }

    @Test
    void pagesThatManyReadsHoldCountOnceAndTheOldestReadGoesFirst() {
        overwriteAll();
        open("old");
        overwriteAll();
        long oneCopy = readers.retainedBytes();
        assertThat(oneCopy).isBetween(1_000_000L, 1_500_000L);
        for (int i = 0; i < 10; i++) {
            open("new");
        }
        overwriteAll();
        readers.review(0, 3 * oneCopy);
        assertThat(losses).isEmpty();
        readers.review(0, 3 * oneCopy / 2);
        assertThat(losses).containsExactly("old OUTDATED");
        assertThat(readers.retainedBytes()).isGreaterThan(oneCopy / 2);
    }

    @Test
    void searchForAnOldValueIsChargedToTheBudget() {
        long revision = store.put(1, "busy");
        for (String key : List.of("other", "busy")) {
            for (int i = 0; i < 1000; i++) {
                store.put(2, key);
            }
        }
        byte[] key = "busy".getBytes(UTF_8);
        KeySource source = KeySource.at(open("past"), revision, KeyRange.of(key));
        for (Walk<KeyCursor> walk : List.of(
                source.keys(),
                KeySource.at(open("other"), revision, KeyRange.of(key))
                        .lookUp(Walk.iterate(key, last -> null)))) {
            WorkBudget slice = new WorkBudget(100 * WorkBudget.KEY);
            assertThat(walk.next(slice)).isNull();
            assertThat(slice.isUsedUp()).isTrue();
            assertThat(requireNonNull(walk.next(new WorkBudget(Long.MAX_VALUE))).valueLength())
                    .isOne();
        }
    }

    /** The oracle is the store, which collects the keys while it runs the transaction. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void operationsAreShownWhatTheySawWhenTheyRan(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int compared = 0;
        for (int round = 0; round < 400; round++) {
            long before = store.put(1 + round, "k" + random.nextInt(10));
            Transaction txn = transaction(random, before, 2);
            if (txn.duplicateKey() != null) {
                continue;
            }
            TransactionResult result = (TransactionResult) store.apply(txn);
            TxnSources sources =
                    new TxnSources(txn, ResultEncoder.transaction(result).getTxn());
            assertThat(sources.changedKeys()).isEqualTo(result.revision() > before);
            try (Reader reader = readers.open(loss -> losses.add(loss.name()))) {
                List<KeySource> shown = sources.open(reader);
                store.put(1, "k" + random.nextInt(10));
                assertThat(shown.stream().map(ReadersTest::items).toList()).isEqualTo(seen(result));
                compared += shown.size();
            }
        }
        assertThat(compared).isGreaterThan(300);
    }

    private static Transaction transaction(SplittableRandom random, long revision, int depth) {
        List<TransactionOp> ops = new ArrayList<>();
        for (int i = random.nextInt(6); i > 0; i--) {
            byte[] key = {'k', (byte) ('0' + random.nextInt(10))};
            KeyRange range =
                    new KeyRange(key, new byte[] {'k', (byte) (key[1] + 1 + random.nextInt(3))});
            ops.add(
                    switch (random.nextInt(depth == 0 ? 5 : 6)) {
                        case 0 ->
                            new TransactionOp.Put(
                                    key,
                                    new byte[random.nextInt(9)],
                                    TransactionOp.Expiry.NEVER,
                                    0,
                                    true);
                        case 1 -> new TransactionOp.Delete(range, true);
                        case 2 ->
                            new TransactionOp.Range(
                                    range,
                                    1 + random.nextLong(revision),
                                    0,
                                    TransactionOp.Detail.FULL,
                                    true);
                        case 3, 4 ->
                            new TransactionOp.Range(ALL, 0, 0, TransactionOp.Detail.FULL, true);
                        default -> transaction(random, revision, depth - 1);
                    });
        }
        return new Transaction(List.of(), ops, List.of());
    }

    private static List<List<String>> seen(TransactionResult result) {
        List<List<String>> seen = new ArrayList<>();
        for (TransactionResult.OpResult op : result.results()) {
            seen.addAll(
                    op.nested() != null
                            ? seen(op.nested())
                            : List.of(op.items().stream().map(ReadersTest::text).toList()));
        }
        return seen;
    }

    private static List<String> items(KeySource source) {
        List<String> items = new ArrayList<>();
        for (Walk<KeyCursor> keys = source.keys(); !keys.isDone(); ) {
            KeyCursor key = keys.next(new WorkBudget(1));
            if (key != null) {
                items.add(text(key.item()));
                Walk<KeyCursor> again = source.lookUp(Walk.iterate(key.key(), last -> null));
                assertThat(text(requireNonNull(again.next(new WorkBudget(Long.MAX_VALUE)))
                                .item()))
                        .isEqualTo(text(key.item()));
            }
        }
        Walk<Long> count = source.count();
        Long counted = null;
        while (!count.isDone()) {
            counted = count.next(new WorkBudget(1));
        }
        assertThat(counted).isEqualTo(items.size());
        return items;
    }

    private static String text(Item item) {
        return new String(item.key(), UTF_8) + "@" + item.modRevision() + ":" + item.value().length;
    }
}
