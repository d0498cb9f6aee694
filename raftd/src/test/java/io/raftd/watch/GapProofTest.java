package io.raftd.watch;

import static io.raftd.kv.TestCommands.importOf;
import static io.raftd.kv.TestCommands.restoreOf;
import static io.raftd.kv.TestCommands.unconditional;
import static io.raftd.kv.TestLog.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.capacity.MemoryPlan;
import io.raftd.keys.KeyRange;
import io.raftd.kv.DrivenStore;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.StoreHeap;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.history.History;
import io.raftd.kv.history.HistorySpace;
import io.raftd.node.port.Worker;
import io.raftd.server.store.StoreServices;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.history.HistoryDirectory;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Watches that ask for revisions which the history has dropped. */
class GapProofTest {
    private static final KeyRange KEY = KeyRange.of(bytes("k"));
    private static final UUID ID = new UUID(1, 1);
    private static final long COMPACTED = -1;

    private final ArrayDeque<Runnable> reads = new ArrayDeque<>();
    private final KeyValueStore machine = new KeyValueStore(
            new HistorySpace(
                    new HistoryDirectory(new CrashableFiles(), 64 << 10),
                    64 << 10,
                    Assertions::fail),
            StoreHeap.UNLIMITED);
    private final DrivenStore store = new DrivenStore(machine);
    private final StoreServices services = new StoreServices(
            store.local(),
            input -> false,
            Assertions::fail,
            () -> new MemoryPlan(8 << 20),
            () -> {});

    @BeforeEach
    void raiseLevel() {
        store.raise(History.BACK_REFERENCE_LEVEL);
    }

    /** Returns the revisions that a new watch is going to get. */
    private List<Long> open(KeyRange keys, long from, boolean previous) {
        List<Long> seen = new ArrayList<>();
        WatchFeed feed = services.watches().feed(services.scheduler().lane()::submit, () -> true);
        feed.open(keys, from, previous, new Watcher() {
            @Override
            public boolean crossesGaps() {
                return true;
            }

            @Override
            public void changes(WatchPage page) {
                page.changes().forEach(change -> seen.add(change.revision()));
            }

            @Override
            public void compacted(long oldest) {
                seen.add(COMPACTED);
            }
        });
        return seen;
    }

    private List<Long> settled(List<Long> seen) {
        for (int turns = 0; services.runTurn(0) || !reads.isEmpty(); turns++) {
            assertThat(turns).isLessThan(10_000);
            if (!reads.isEmpty()) {
                reads.remove().run();
            }
        }
        return seen;
    }

    private List<Long> watch(long from) {
        return settled(open(KEY, from, false));
    }

    private long put() {
        return store.put(1, "k");
    }

    private long writeOthers(int count) {
        IntStream.range(1, count).forEach(i -> store.put(200, "other"));
        return store.put(1, "other");
    }

    private void trim() {
        long revision = writeOthers(3);
        store.local().reader().retainFrom(Long.MAX_VALUE);
        store.apply(new MvccCommand.TrimHistory(revision));
        writeOthers(1);
    }

    /** Each of five revisions puts the key, deletes it or leaves it alone. Three are dropped. */
    @Test
    void watchGetsEveryChangeOrNone() {
        for (int story = 0; story < 3 * 3 * 3 * 3 * 3; story++) {
            String key = "k" + story;
            KeyRange range = KeyRange.of(bytes(key));
            long first = writeOthers(1) + 1;
            List<Long> changes = new ArrayList<>();
            boolean exists = false;
            long provenFrom = Long.MAX_VALUE;
            for (int step = 0, rest = story; step < 5; step++, rest /= 3) {
                if (rest % 3 == 0) {
                    changes.add(store.put(1, key));
                    exists = true;
                } else if (rest % 3 == 1 && exists) {
                    store.apply(unconditional(new TransactionOp.Delete(range, false)));
                    changes.add(first + step);
                    exists = false;
                } else {
                    writeOthers(1);
                }
                if (step == 2 && exists) {
                    provenFrom = changes.getLast();
                }
            }
            services.runTurn(0);
            services.runTurn(0);
            store.apply(new MvccCommand.TrimHistory(first + 3));
            writeOthers(1);
            for (long from : List.of(first, first + 1, first + 2)) {
                assertThat(settled(open(range, from, false)))
                        .as("story %d from step %d", story, from - first)
                        .isEqualTo(
                                from < provenFrom
                                        ? List.of(COMPACTED)
                                        : changes.stream()
                                                .filter(at -> at >= from)
                                                .toList());
            }
        }
    }

    @Test
    void proofReadsTheFilesWhileTheKeyChanges() {
        machine.runOn(Worker.INLINE, new Worker(reads::add, Runnable::run));
        long first = put();
        trim();
        long second = put();
        writeOthers(2000);
        List<Long> seen = open(KEY, first, false);
        services.runTurn(0);
        assertThat(reads).isNotEmpty();
        assertThat(seen).isEmpty();
        long third = put();
        assertThat(settled(seen)).containsExactly(first, second, third);
    }

    @Test
    void rangeHasNoProof() {
        put();
        long from = store.put(1, "k2");
        trim();
        assertThat(settled(open(KeyRange.prefix(bytes("k")), from, false)))
                .containsExactly(COMPACTED);
    }

    @Test
    void putIsNotDeliveredWithoutTheWantedPreviousValue() {
        put();
        long from = put();
        trim();
        assertThat(settled(open(KEY, from, true))).containsExactly(COMPACTED);
        assertThat(settled(open(KEY, from + 1, true))).isEmpty();
    }

    @Test
    void compactionCountsBeforeAndAfterATrim() {
        put();
        long compacted = writeOthers(3);
        store.apply(new MvccCommand.Compact(compacted));
        trim();
        assertThat(watch(compacted - 1)).containsExactly(COMPACTED);
        assertThat(watch(compacted)).isEmpty();
        store.apply(new MvccCommand.Compact(compacted + 1));
        assertThat(watch(compacted)).containsExactly(COMPACTED);
    }

    @Test
    void quietWatchesOutliveASnapshot() throws IOException {
        long from = put() + 1;
        List<Long> running = watch(from);
        store.installAfter(this::trim);
        List<Long> resumed = watch(from);
        long changed = put();
        assertThat(settled(running)).containsExactly(changed).isEqualTo(resumed);
    }

    @Test
    void watchDoesNotCrossTheStartOfANewCluster() throws IOException {
        long afterLostWrites = put() + 10;
        store.rebuild();
        assertRefusedAlsoAfterASnapshot(afterLostWrites);
    }

    @Test
    void watchDoesNotCrossAnImport() throws IOException {
        var pair = new RestoreStep.Pair(bytes("k"), bytes("v"), new RestoreStep.Origin(5, 5, 1, 0));
        RestoreTotals totals = new RestoreTotals();
        totals.add(pair);
        replace(importOf(totals, ID, 100), pair);
        assertRefusedAlsoAfterASnapshot(100);
        assertThat(watch(101)).isEmpty();
    }

    @Test
    void watchDoesNotCrossARestore() throws IOException {
        long restoredAt = put() + 1;
        var pair = new RestoreStep.Pair(bytes("k"), bytes("v"));
        RestoreTotals totals = new RestoreTotals();
        totals.add(pair);
        replace(restoreOf(totals, ID), pair);
        assertRefusedAlsoAfterASnapshot(restoredAt);
        assertThat(watch(restoredAt + 1)).isEmpty();
    }

    private void replace(RestoreStep.Begin begin, RestoreStep.Pair pair) {
        long sequence = 0;
        for (RestoreStep step : List.of(
                begin,
                new RestoreStep.Batch(ID, 0, List.of(pair)),
                new RestoreStep.Commit(ID, null))) {
            SessionStamp stamp = new SessionStamp(ID, ++sequence, 1, 0);
            assertThat(store.apply(CommandCodec.encode(new Proposal(stamp, step))))
                    .isInstanceOf(CommandResult.Written.class);
        }
    }

    private void assertRefusedAlsoAfterASnapshot(long from) throws IOException {
        trim();
        assertThat(watch(from)).containsExactly(COMPACTED);
        store.installAfter(this::trim);
        assertThat(watch(from)).containsExactly(COMPACTED);
    }

    @Test
    void watchMayBeginAtAStepOfOneRevisionButNotBeforeItOrAtAJump() {
        long step = put() + 1;
        store.apply(new MvccCommand.Advance(step));
        List<Long> seen = open(KeyRange.prefix(bytes("k")), step, false);
        long next = put();
        assertThat(settled(seen)).containsExactly(next);
        assertThat(watch(step)).containsExactly(next);
        assertThat(watch(step - 1)).containsExactly(COMPACTED);
        store.apply(new MvccCommand.Advance(next + 2));
        assertThat(watch(next + 2)).containsExactly(COMPACTED);
    }

    @Test
    void jumpEndsAWatchThatWaitsForARevisionOfALostCluster() {
        List<Long> seen = settled(open(KEY, put() + 200, false));
        store.apply(new MvccCommand.Advance(1_000_000_200));
        assertThat(settled(seen)).containsExactly(COMPACTED);
    }
}
