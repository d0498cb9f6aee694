package io.raftd.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.capacity.MemoryPlan;
import io.raftd.keys.KeyRange;
import io.raftd.kv.DrivenStore;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.StoreHeap;
import io.raftd.kv.TestLog;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.history.History;
import io.raftd.kv.history.HistorySpace;
import io.raftd.node.port.Worker;
import io.raftd.server.store.StoreServices;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.history.HistoryDirectory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Watches that resume from the history's files. One read from them ends in each turn. */
class ColdWatchesTest {
    private final ArrayDeque<Runnable> reads = new ArrayDeque<>();
    private final CrashableFiles disk = new CrashableFiles();
    private final KeyValueStore machine = new KeyValueStore(
            new HistorySpace(new HistoryDirectory(disk, 64 << 10), 64 << 10, Assertions::fail),
            StoreHeap.UNLIMITED);
    private final DrivenStore store = new DrivenStore(machine);
    private final StoreServices services = new StoreServices(
            store.local(),
            input -> false,
            Assertions::fail,
            () -> new MemoryPlan(8 << 20),
            () -> {});
    private final Map<String, List<Long>> written = new HashMap<>();
    private final Random random = new Random(1);
    private long revision;
    private int fileReads;

    @BeforeEach
    void fill() {
        machine.runOn(Worker.INLINE, new Worker(reads::add, Runnable::run));
        IntStream.range(0, 10_000).forEach(i -> write());
    }

    /** Some revisions fill several chunks. */
    private void write() {
        String[] keys = random.ints(random.nextInt(500) == 0 ? 200 : 1, 0, 2000)
                .distinct()
                .mapToObj(n -> "k" + n)
                .toArray(String[]::new);
        revision = store.put(20, keys);
        for (String key : keys) {
            written.computeIfAbsent(key, _ -> new ArrayList<>()).add(revision);
        }
    }

    private List<Long> watch(KeyRange keys, long from) {
        return watch(keys, from, false);
    }

    private List<Long> watch(KeyRange keys, long from, boolean previous) {
        List<Long> seen = new ArrayList<>();
        WatchFeed feed = services.watches().feed(services.scheduler().lane()::submit, () -> true);
        feed.open(keys, from, previous, new Watcher() {
            @Override
            public void changes(WatchPage page) {
                page.changes().forEach(change -> seen.add(change.revision()));
            }

            @Override
            public void compacted(long oldest) {
                Assertions.fail("compacted at " + oldest);
            }
        });
        return seen;
    }

    private boolean turn() {
        boolean busy = services.runTurn(0) || !reads.isEmpty();
        if (!reads.isEmpty()) {
            fileReads++;
            reads.remove().run();
        }
        return busy;
    }

    @Test
    void watchesOnQuietKeysReadOnlyAroundTheirChanges() {
        List<List<Long>> seen = IntStream.range(0, 200)
                .mapToObj(n -> watch(KeyRange.of(TestLog.bytes("k" + n)), 1 + 20L * n))
                .toList();
        List<Long> all = watch(KeyRange.prefix(new byte[0]), 1);
        for (int turns = 0; turn(); turns++) {
            assertThat(fileReads).isLessThan(20_000);
            if (turns < 2000) {
                write();
            }
        }
        for (int n = 0; n < seen.size(); n++) {
            long from = 1 + 20L * n;
            assertThat(seen.get(n))
                    .isEqualTo(written.getOrDefault("k" + n, List.of()).stream()
                            .filter(at -> at >= from)
                            .toList());
        }
        assertThat(all)
                .isEqualTo(
                        written.values().stream().flatMap(List::stream).sorted().toList());
    }

    /** A slow client opens its watch again after each MiB, so a whole scan would be quadratic. */
    @Test
    void busyWatchBeginsAsSoonHoweverLongTheHistoryIs() {
        int first = readsBeforeTheFirstChange();
        IntStream.range(0, 10_000).forEach(i -> write());
        finish();
        assertThat(readsBeforeTheFirstChange()).isLessThan(first * 5 / 4);
    }

    @Test
    void watchesThatWereBusyOnceShareTheSearchOfTheQuietRest() {
        long from = revision + 1;
        List<String> keys = IntStream.range(0, 10).mapToObj(n -> "large" + n).toList();
        List<Long> first = keys.stream().map(key -> store.put(1 << 20, key)).toList();
        IntStream.range(0, 10_000).forEach(i -> write());
        List<Long> last = keys.stream().map(key -> store.put(1, key)).toList();
        long onePass = readsOf(() -> watch(KeyRange.of(TestLog.bytes("none")), from));

        List<List<Long>> seen = new ArrayList<>();
        assertThat(readsOf(() -> keys.forEach(
                        key -> seen.add(watch(KeyRange.of(TestLog.bytes(key)), from)))))
                .isLessThan(5 * onePass);
        assertThat(seen)
                .isEqualTo(IntStream.range(0, 10)
                        .mapToObj(n -> List.of(first.get(n), last.get(n)))
                        .toList());
    }

    @Test
    void oldValuesAreReadOnlyForTheWatchedKeys() {
        store.raise(History.BACK_REFERENCE_LEVEL);
        store.apply(new MvccCommand.TrimHistory(0));
        long from = revision + 1;
        IntStream.range(0, 5000).forEach(i -> store.put(20, "k" + random.nextInt(300)));
        KeyRange one = KeyRange.of(TestLog.bytes("k7"));
        long without = diskReadsOf(() -> watch(one, from, false));
        assertThat(diskReadsOf(() -> watch(one, from, true))).isLessThan(without * 3 / 2);
    }

    private long readsOf(Runnable opening) {
        fileReads = 0;
        opening.run();
        finish();
        return fileReads;
    }

    private long diskReadsOf(Runnable opening) {
        long before = disk.reads();
        readsOf(opening);
        return disk.reads() - before;
    }

    private void finish() {
        while (turn()) {
            assertThat(fileReads).isLessThan(20_000);
        }
    }

    private int readsBeforeTheFirstChange() {
        fileReads = 0;
        List<Long> seen = watch(KeyRange.prefix(new byte[0]), 1);
        while (seen.isEmpty()) {
            turn();
        }
        int before = fileReads;
        finish();
        assertThat(seen)
                .isEqualTo(
                        written.values().stream().flatMap(List::stream).sorted().toList());
        return before;
    }

    @Test
    void recentWatchDoesNotWaitForAScanOfTheFiles() {
        watch(KeyRange.prefix(new byte[0]), 1);
        assertThat(services.runTurn(0)).as("busy while it waits for the disk").isFalse();
        List<Long> recent = watch(KeyRange.prefix(new byte[0]), revision);
        services.runTurn(0);
        assertThat(recent).containsOnly(revision);
    }
}
