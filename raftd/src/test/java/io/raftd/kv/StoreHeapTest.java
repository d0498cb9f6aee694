package io.raftd.kv;

import static io.raftd.kv.TestCommands.unconditional;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.capacity.MemoryPlan;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.history.HistorySpace;
import io.raftd.kv.mvcc.KeyView;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StateTooLarge;
import io.raftd.raft.model.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the store's accounts against the measured heap, and what it does at their limits. */
@Isolated
class StoreHeapTest {
    private static final long MIB = 1 << 20;

    private final TestLog log = new TestLog();
    private final Random random = new Random(1);

    private KeyValueStore store(StoreHeap heap) {
        KeyValueStore store = new KeyValueStore(HistorySpace.none(), heap);
        store.apply(log.raise());
        store.apply(log.command(SessionStamp.NONE, new MvccCommand.TrimHistory(0)));
        store.apply(log.command(SessionStamp.NONE, new MvccCommand.Grant(1, 1000)));
        return store;
    }

    /** The keys differ only at their ends, which makes the separators of the pages longest. */
    private Entry put(int number, int keyBytes, int valueBytes, TransactionOp.Expiry expiry) {
        byte[] key = ByteBuffer.allocate(keyBytes)
                .putInt(keyBytes - Integer.BYTES, number)
                .array();
        return log.command(
                SessionStamp.NONE,
                unconditional(new TransactionOp.Put(key, new byte[valueBytes], expiry, 1, false)));
    }

    private Entry put(int number) {
        return put(number, 8, 1000, TransactionOp.Expiry.NEVER);
    }

    private static long usedHeap() {
        // The serial collector leaves some garbage in place, except in every fourth collection.
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            ManagementFactory.getMemoryMXBean().gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return least;
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "8, 0, NEVER",
        "8, 0, TTL",
        "20, 256, LEASE",
        "200, 16, NEVER",
        "100, 2000, NEVER",
        "20, 2100, NEVER",
        "2000, 16, LEASE",
        "4096, 0, NEVER",
        "4096, 2048, TTL",
        "8, 1000000, NEVER"
    })
    void stateAndItsDeletionTakeWhatThePlanGivesThem(
            int keyBytes, int valueBytes, TransactionOp.Expiry expiry) {
        MemoryPlan plan = new MemoryPlan(128 * MIB);
        long before = usedHeap();
        KeyValueStore store = store(StoreHeap.of(plan));
        while (store.heapBytes() < plan.state()) {
            store.apply(put(random.nextInt(), keyBytes, valueBytes, expiry));
        }
        assertThat(usedHeap() - before).isLessThan(store.heapBytes() + plan.heap() / 24);
        Entry deletion = log.command(
                SessionStamp.NONE, unconditional(new TransactionOp.Delete(FiledStore.ALL, false)));
        while (store.apply(deletion, new WorkBudget(plan.state() / 4)) == null) {
            assertThat(usedHeap() - before).isLessThan(plan.store() + plan.heap() / 24);
        }
        assertThat(usedHeap() - before).isLessThan(store.keys().pastBytes() + plan.heap() / 24);
        assertThat(store.keys().pastBytes()).isLessThanOrEqualTo(plan.store());
        assertThat(store.keys().table().size()).isZero();
    }

    @Test
    void keysCanBeReadAsBeforeADeletionWhoseTombstonesHadNoSpace() {
        KeyValueStore store = store(new StoreHeap(5 * MIB / 4, 0, Long.MAX_VALUE));
        IntStream.range(0, 500)
                .forEach(i -> store.apply(put(i, 2000, 0, TransactionOp.Expiry.NEVER)));
        long before = store.reader().revision();
        store.apply(log.command(
                SessionStamp.NONE, unconditional(new TransactionOp.Delete(FiledStore.ALL, false))));
        store.apply(put(0));
        assertThat(store.reader().check(before)).isNull();
        try (KeyView view = store.reader().keys(before)) {
            assertThat(view.count(FiledStore.ALL).value()).isEqualTo(500);
        }
        IntStream.range(0, 500).forEach(i -> store.apply(put(i)));
        assertThat(store.keys().pastBytes()).isZero();
        assertThat(store.reader().check(before))
                .isEqualTo(new Declined(Declined.Cause.COMPACTED, before + 1));
    }

    @Test
    void writesWaitForASnapshotThatKeepsTooMuch() {
        KeyValueStore store = store(new StoreHeap(3 * MIB / 2, 0, Long.MAX_VALUE));
        IntStream.range(0, 1000).forEach(i -> store.apply(put(i)));
        StateMachine.View view = store.view();
        assertThat(view.isUrgent()).isFalse();
        int written = 0;
        Entry next = put(0);
        while (written < 1000 && store.apply(next, new WorkBudget(Long.MAX_VALUE)) != null) {
            next = put(++written);
            assertThat(view.isUrgent() || written < 50).isTrue();
        }
        assertThat(written).isBetween(250, 450);
        view.close();
        assertThat(store.apply(next, new WorkBudget(Long.MAX_VALUE))).isNotNull();
    }

    @Test
    void stateThatCannotFitIsRefusedWithItsSize() throws IOException {
        KeyValueStore large = store(StoreHeap.UNLIMITED);
        IntStream.range(0, 3000).forEach(i -> large.apply(put(i)));
        byte[] snapshot = TestLog.snapshot(large.view());
        KeyValueStore small = new KeyValueStore(HistorySpace.none(), new StoreHeap(MIB, 0, MIB));
        String message = new StateTooLarge(large.heapBytes()).getMessage();
        for (boolean keep : new boolean[] {false, true}) {
            assertThatThrownBy(() -> small.check(new ByteArrayInputStream(snapshot), keep))
                    .hasMessage(message);
        }
        assertThatThrownBy(() -> small.read(new ByteArrayInputStream(snapshot)))
                .hasMessage(message)
                .hasMessageContaining("-Xmx34m");
    }

    @Test
    void checkKeepsAStateOnlyWithinTheStoresShare() throws IOException {
        KeyValueStore large = store(StoreHeap.UNLIMITED);
        IntStream.range(0, 3000).forEach(i -> large.apply(put(i)));
        byte[] snapshot = TestLog.snapshot(large.view());
        KeyValueStore spacious = new KeyValueStore(HistorySpace.none(), StoreHeap.UNLIMITED);
        KeyValueStore tight =
                new KeyValueStore(HistorySpace.none(), new StoreHeap(MIB, 0, Long.MAX_VALUE));

        assertThat(spacious.check(new ByteArrayInputStream(snapshot), true))
                .hasValueSatisfying(
                        rest -> assertThat(rest.get().digest()).isEqualTo(large.digest()));
        assertThat(spacious.check(new ByteArrayInputStream(snapshot), false)).isEmpty();
        assertThat(tight.check(new ByteArrayInputStream(snapshot), true)).isEmpty();
    }

    @Test
    void logThatOutgrowsTheHeapIsRefusedToo() {
        KeyValueStore small = store(new StoreHeap(MIB, 0, MIB));
        assertThatThrownBy(() -> IntStream.range(0, 1100).forEach(i -> small.apply(put(i))))
                .isInstanceOf(StateTooLarge.class);
    }
}
