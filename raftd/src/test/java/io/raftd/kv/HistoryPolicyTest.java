package io.raftd.kv;

import static io.raftd.kv.TestCommands.unconditional;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.MvccCommand.Compact;
import io.raftd.kv.command.MvccCommand.TrimHistory;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.kv.history.HistoryPolicy;
import io.raftd.kv.history.HistorySpace;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.EntryType;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.history.HistoryDirectory;
import java.io.IOException;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

/** Runs a store the way a leader does: after each write, it applies the maintenance that is due. */
class HistoryPolicyTest {
    private static final long MIB = 1 << 20;
    private static final long MINUTE = 60_000;

    private final TestLog log = new TestLog();
    private final CrashableFiles disk = new CrashableFiles();
    private final KeyValueStore store = new KeyValueStore(
            new HistorySpace(new HistoryDirectory(disk, 64 << 10), MIB, Assertions::fail),
            StoreHeap.UNLIMITED);
    private long maxState = 8 * MIB;
    private int internalCommands;
    private long trimmedTo;

    HistoryPolicyTest() {
        store.apply(log.raise(Configuration.BASE_LEVEL));
        assertThat(store.needsMigration()).isTrue();
        maintenance();
        assertThat(store.needsMigration()).isFalse();
    }

    /** Overwrites a key once a second. */
    private void write(long forMs, int valueBytes) {
        for (long end = log.timeMs + forMs; log.timeMs < end; log.timeMs += 1000) {
            put("k", valueBytes);
        }
    }

    private void put(String key, int valueBytes) {
        Transaction put = unconditional(new TransactionOp.Put(
                TestLog.bytes(key), new byte[valueBytes], Expiry.NEVER, 0, false));
        store.apply(log.command(SessionStamp.NONE, put));
        maintenance();
    }

    private void maintenance() {
        for (byte[] bytes : store.maintenance(log.timeMs, maxState)) {
            internalCommands++;

            if (CommandCodec.decode(bytes, 0, bytes.length).command() instanceof TrimHistory trim) {
                trimmedTo = trim.revision();
            }
            store.apply(log.entry(EntryType.COMMAND, bytes));
            assertThat(store.maintenance(log.timeMs, maxState)).isEmpty();
        }
    }

    private QueryResult.Totals totals() {
        return (QueryResult.Totals) store.query(new Query.Totals());
    }

    private long retentionMs() {
        return log.timeMs - totals().historySinceMs();
    }

    private boolean isShort() {
        return log.timeMs < totals().historyShortUntilMs();
    }

    @Test
    void smallHistoryIsKeptHoweverOldItIs() {
        write(30 * MINUTE, 10);
        assertThat(retentionMs()).isEqualTo(30 * MINUTE);
        assertThat(internalCommands).isOne();
    }

    @Test
    void windowOfZeroKeepsOnlyTheLeastSize() {
        store.keeping(new HistoryPolicy(0));
        write(MINUTE, 100_000);
        assertThat(totals().historyBytes()).isBetween(MIB - MIB / 8, MIB + MIB / 4);
        assertThat(isShort()).isFalse();
    }

    @Test
    void compactionIsNoReasonToWarn() {
        write(2 * MINUTE, 10);
        store.apply(log.command(SessionStamp.NONE, new Compact(totals().revision())));
        assertThat(retentionMs()).isEqualTo(1000);
        assertThat(isShort()).isFalse();
    }

    @Test
    void windowDoesNotDependOnTheHeap() throws IOException {
        write(15 * MINUTE, 20_000);
        assertThat(retentionMs()).isBetween(10 * MINUTE - 1000, 11 * MINUTE);
        assertThat(totals().historyBytes()).isGreaterThan(maxState);
        assertThat(TestLog.snapshot(store.view())).hasSizeLessThan(21_000);
        assertThat(isShort()).isFalse();
        log.timeMs += 10 * MINUTE;
        maintenance();
        assertThat(disk.used()).isBetween(MIB - MIB / 8, MIB + MIB / 4);
    }

    @Test
    void smallDiskShortensTheHistory() {
        maxState = 1024 * MIB;
        disk.space().limit(8 * MIB);
        write(3 * MINUTE, 50_000);
        assertThat(disk.used()).isBetween(MIB * 3 / 4, MIB * 3 / 2);
        assertThat(isShort()).isTrue();
    }

    @Test
    void changeAboveTheLeastSizeStays() {
        write(1000, 1_100_000);
        assertThat(totals().historyBytes()).isGreaterThan(1_100_000);
        assertThat(isShort()).isFalse();
    }

    @Test
    void warningEndsOnceTheDiskHasSpace() {
        disk.space().limit(8 * MIB);
        write(MINUTE, 50_000);
        assertThat(isShort()).isTrue();

        disk.space().limit(1024 * MIB);
        store.checkFiles();
        assertThat(isShort()).isFalse();
    }

    @Test
    void leaderWithASmallDiskTrimsByTimeAlone() {
        disk.space().limit(8 * MIB);
        long oldest = totals().oldest();
        write(9 * MINUTE, 20_000);
        assertThat(retentionMs()).isLessThan(2 * MINUTE);
        assertThat(trimmedTo).isEqualTo(oldest);

        write(20 * MINUTE, 20_000);
        long keptSeconds = totals().revision() - trimmedTo;
        assertThat(keptSeconds).isBetween(600L, 1200L);
    }
}
