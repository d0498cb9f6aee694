package io.raftd.kv;

import static io.raftd.kv.TestCommands.unconditional;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.TransactionOp;
import io.raftd.node.port.Worker;
import io.raftd.raft.model.Entry;
import io.raftd.sim.files.CrashableFiles;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a deletion does not wait until the history has written the old values. */
class LargeDeletionTest extends HistoryModel {
    private void fill(boolean trimmed, int count, int valueBytes) {
        start(trimmed);
        for (int i = 0; i < count; i++) {
            put("k" + i, valueBytes);
        }
        node.finishJobs();
    }

    /** Returns whether an entry is applied without any job of the history. */
    private boolean appliesAtOnce(Entry entry) {
        return node.store.apply(entry, new WorkBudget(Long.MAX_VALUE)) != null;
    }

    private Entry write() {
        return log.command(SessionStamp.NONE, unconditional(put(new byte[1], 500)));
    }

    private static TransactionOp put(byte[] key, int valueBytes) {
        return new TransactionOp.Put(
                key, new byte[valueBytes], TransactionOp.Expiry.NEVER, 0, false);
    }

    private Entry deletion() {
        return log.command(
                SessionStamp.NONE, unconditional(new TransactionOp.Delete(FiledStore.ALL, false)));
    }

    @ParameterizedTest
    @CsvSource({"true, 800, 10", "false, 800, 500", "true, 400, 3000", "true, 50, 10000"})
    void historyIsWholeBeforeAndAfterItIsWritten(boolean trimmed, int count, int valueBytes)
            throws IOException {
        fill(trimmed, count, valueBytes);
        int files = node.files().size();
        delete("k");
        put("k1", 10);
        assertThat(node.files()).as("nothing was written").hasSize(files);
        assertThat(verify(node)).isZero();

        byte[] snapshot = node.snapshot();
        node.finishJobs();
        assertThat(verify(node)).isZero();
        assertThat(verify(new FiledStore(node.disk.killed()).load(snapshot))).isZero();
        assertThat(node.store.keys().history().heapBytes()).isLessThan(2 * FiledStore.BUFFER);
    }

    @Test
    void waitingDeletionsTakeLessHeapThanTheirKeysDid() {
        KeyValueStore store = new KeyValueStore();
        store.apply(log.raise(level));
        for (int batch = 0; batch < 500; batch++) {
            TransactionOp[] puts = new TransactionOp[100];
            for (int i = 0; i < puts.length; i++) {
                puts[i] = put(TestLog.bytes(batch + "/" + i), 10);
            }
            store.apply(log.command(SessionStamp.NONE, unconditional(puts)));
        }
        Worker hung = new Worker(job -> {}, job -> {});
        store.runOn(hung, hung);
        long before = store.heapBytes();
        assertThat(store.apply(deletion(), new WorkBudget(Long.MAX_VALUE))).isNotNull();
        assertThat(store.keys().history().heapBytes()).isLessThan(before);
    }

    @Test
    void laterWritesShareTheDiskWithTheDeletion() {
        fill(true, 1000, 500);
        assertThat(appliesAtOnce(deletion())).isTrue();
        for (int job = 0; job < 5; job++) {
            int writes = 0;
            Entry next = write();
            for (; appliesAtOnce(next); next = write()) {
                assertThat(++writes).isLessThan(50);
            }
            assertThat(writes).isPositive();
            node.apply(next);
        }
        assertThat(node.store.keys().history().sharedBytes())
                .as("most of the deletion still waits")
                .isGreaterThan(250_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_120_000, 1_200_000})
    void waitingDeletionsLeaveSpaceForReadsOfThePast(int heap) {
        node = new FiledStore(new CrashableFiles(), new StoreHeap(heap, 10_000, Long.MAX_VALUE));
        fill(true, 1500, 500);
        long before = revision;
        for (String prefix : List.of("k1", "k2", "k")) {
            delete(prefix);
        }
        assertThat(node.store.reader().oldestViewable()).isLessThanOrEqualTo(before);
    }

    @Test
    void deletionWaitsForAHungDiskIfTheHeapHasNoSpace() {
        node = new FiledStore(new CrashableFiles(), new StoreHeap(0, 1 << 20, Long.MAX_VALUE));
        fill(true, 1000, 500);
        assertThat(appliesAtOnce(deletion())).isFalse();
        assertThat(node.store.keys().table().size()).isBetween(950L, 999L);
        assertThat(verify(node)).isZero();
    }
}
