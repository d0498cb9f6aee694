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
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.EntryType;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.history.HistoryDirectory;
import java.io.IOException;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a store the way a leader does: after each write, it applies the upkeep that is due. */
class HistoryPolicyTest {
    private static final long MIB = 1 << 20;
    private static final long MINUTE = 60_000;

    private final TestLog log = new TestLog();
    private final CrashableFiles disk = new CrashableFiles();
    private final KeyValueStore store = new KeyValueStore(
            new HistorySpace(new HistoryDirectory(disk, 64 << 10), MIB, Assertions::fail),
            StoreHeap.UNLIMITED);
    private long maxState = 8 * MIB;
    private int level = 3;
    private int chores;
    private int neededLevel;
    private long trimmedTo;

    HistoryPolicyTest() {
        store.apply(log.raise());
    }

    /** Overwrites a key once a second. Each change costs about twice the size of the value. */
    private void write(long forMs, int valueBytes) {
        for (long end = log.timeMs + forMs; log.timeMs < end; log.timeMs += 1000) {
            put("k", valueBytes);
        }
    }

    private void put(String key, int valueBytes) {
        Transaction put = unconditional(new TransactionOp.Put(
                TestLog.bytes(key), new byte[valueBytes], Expiry.NEVER, 0, false));
        store.apply(log.command(SessionStamp.NONE, put));
        upkeep();
    }

    private void upkeep() {
        for (StateMachine.Chore due : store.upkeep(log.timeMs, maxState, level)) {
            chores++;
            byte[] bytes = due.command();
            if (CommandCodec.decode(bytes, 0, bytes.length).command() instanceof TrimHistory trim) {
                trimmedTo = trim.revision();
            }
            neededLevel = Math.max(neededLevel, due.featureLevel());
            store.apply(log.entry(EntryType.COMMAND, due.command()));
            assertThat(store.upkeep(log.timeMs, maxState, level)).isEmpty();
        }
    }

    private QueryResult.Totals totals() {
        return (QueryResult.Totals) store.query(new Query.Totals());
    }

    private long reachMs() {
        return log.timeMs - totals().historySinceMs();
    }

    private boolean isShort() {
        return log.timeMs < totals().historyShortUntilMs();
    }

    @Test
    void smallHistoryIsKeptHoweverOldItIs() {
        write(30 * MINUTE, 10);
        assertThat(reachMs()).isEqualTo(30 * MINUTE);
        assertThat(totals().historyLimit()).isEqualTo(MIB);
        assertThat(chores).isOne();
    }

    @Test
    void limitFollowsTheLastTenMinutes() {
        write(30 * MINUTE, 2500);
        assertThat(reachMs()).isBetween(10 * MINUTE, 13 * MINUTE);
        assertThat(chores).isLessThan(20);
        assertThat(isShort()).isFalse();
        log.timeMs += 10 * MINUTE;
        upkeep();
        assertThat(totals().historyLimit()).isEqualTo(MIB);
    }

    @Test
    void windowOfZeroKeepsOnlyTheLeastSize() {
        store.keeping(new HistoryPolicy(0));
        write(MINUTE, 100_000);
        assertThat(totals().historyLimit()).isEqualTo(MIB);
        assertThat(isShort()).isFalse();
    }

    @Test
    void historyShrinksForALargeStateAndWarnsThatItIsShort() {
        write(2 * MINUTE, 50_000);
        assertThat(totals().historyBytes()).isBetween(4 * MIB, 5 * MIB);
        assertThat(isShort()).isTrue();
        for (int i = 0; store.heapBytes() < maxState; i++) {
            put("filler" + i, 50_000);
        }
        assertThat(totals().historyBytes()).isLessThanOrEqualTo(MIB + MIB / 4);
        log.timeMs += MINUTE;
        assertThat(isShort()).isFalse();
    }

    @Test
    void compactionIsNoReasonToWarn() {
        write(2 * MINUTE, 10);
        store.apply(log.command(SessionStamp.NONE, new Compact(totals().revision())));
        assertThat(reachMs()).isEqualTo(1000);
        assertThat(isShort()).isFalse();
    }

    @Test
    void limitAbove64MibNeedsLevelThree() {
        maxState = 1024 * MIB;
        level = 2;
        write(40_000, 1_000_000);
        assertThat(totals().historyLimit()).isEqualTo(64 * MIB);
        assertThat(chores).isZero();
        level = 3;
        upkeep();
        assertThat(totals().historyLimit()).isGreaterThan(64 * MIB);
        assertThat(neededLevel).isEqualTo(3);
    }

    @Test
    void atLevelFourTheWindowDoesNotDependOnTheHeap() throws IOException {
        level = 4;
        write(MINUTE, 10);
        assertThat(chores).isZero();
        write(15 * MINUTE, 10_000);
        assertThat(neededLevel).isEqualTo(4);
        assertThat(reachMs()).isBetween(10 * MINUTE - 1000, 11 * MINUTE);
        assertThat(totals().historyBytes()).isGreaterThan(maxState);
        assertThat(TestLog.snapshot(store.view())).hasSizeLessThan(11_000);
        assertThat(isShort()).isFalse();
        log.timeMs += 10 * MINUTE;
        upkeep();
        assertThat(disk.used()).isBetween(MIB - MIB / 8, MIB + MIB / 4);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void smallDiskShortensTheHistory(int usable) {
        level = usable;
        maxState = 1024 * MIB;
        disk.space().limit(8 * MIB);
        write(3 * MINUTE, 50_000);
        assertThat(disk.used()).isBetween(MIB * 3 / 4, MIB * 3 / 2);
        assertThat(isShort()).isTrue();
    }

    @Test
    void exceedingTheLedgersLimitCausesTheFirstTrimAtLevelFour() {
        upkeep();
        write(3000, 1_100_000);
        assertThat(totals().historyBytes()).isZero();
        assertThat(isShort()).isTrue();

        level = 4;
        upkeep();
        write(3000, 1_100_000);
        assertThat(reachMs()).isEqualTo(3000);
        assertThat(isShort()).isFalse();
    }

    @Test
    void firstLargeChangeStaysIfLevelFourIsAllowed() {
        upkeep();
        level = 4;
        upkeep();
        write(1000, 1_100_000);
        assertThat(totals().historyBytes()).isGreaterThan(1_100_000);
        assertThat(isShort()).isFalse();
    }

    @Test
    void warningEndsOnceTheDiskHasRoom() {
        level = 4;
        disk.space().limit(8 * MIB);
        write(MINUTE, 50_000);
        assertThat(isShort()).isTrue();

        disk.space().limit(1024 * MIB);
        store.checkFiles();
        assertThat(isShort()).isFalse();
    }

    @Test
    void leaderWithASmallDiskTrimsByTimeAlone() {
        level = 4;
        disk.space().limit(8 * MIB);
        long oldest = totals().oldest();
        write(9 * MINUTE, 10_000);
        assertThat(reachMs()).isLessThan(2 * MINUTE);
        assertThat(trimmedTo).isEqualTo(oldest);

        write(20 * MINUTE, 10_000);
        long keptSeconds = totals().revision() - trimmedTo;
        assertThat(keptSeconds).isBetween(600L, 1200L);
    }
}
