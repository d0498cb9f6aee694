package io.raftd.watch;

import static io.raftd.kv.TestCommands.unconditional;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.capacity.MemoryPlan;
import io.raftd.keys.KeyRange;
import io.raftd.kv.DrivenStore;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionResult;
import io.raftd.server.store.StoreServices;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the delivery of changes from a real store to fast, slow and late watchers. */
class WatchesTest {
    private static final long SECOND = 1_000_000_000L;

    private final DrivenStore store = new DrivenStore(new KeyValueStore());
    private final StoreServices services = new StoreServices(
            store.local(),
            input -> false,
            Assertions::fail,
            () -> new MemoryPlan(512 << 20),
            () -> {});
    private final Watches watches = services.watches();
    private long now = SECOND;

    private final class Recorder implements Watcher {
        final List<String> seen = new ArrayList<>();
        final List<WatchPage> pages = new ArrayList<>();
        final WatchFeed feed = watches.feed(services.scheduler().lane()::submit, this::hasSpace);
        final Watch watch;

        /** How many more pages the client takes. */
        long space = Long.MAX_VALUE;

        Recorder(String prefix, long from) {
            watch = feed.open(KeyRange.prefix(prefix.getBytes(UTF_8)), from, false, this);
        }

        boolean hasSpace() {
            return space > 0;
        }

        void allow(long morePages) {
            space = morePages;
            feed.resume();
        }

        @Override
        public void changes(WatchPage page) {
            space--;
            pages.add(page);
            page.changes()
                    .forEach(change ->
                            seen.add(new String(change.key(), UTF_8) + "@" + change.revision()));
        }

        @Override
        public void compacted(long oldest) {
            seen.add("compacted " + oldest);
        }
    }

    /** Runs turns until there is no work, and returns their number. */
    private int settle() {
        int turns = 1;
        while (services.runTurn(now)) {
            assertThat(++turns).as("turns without a pause").isLessThan(10_000);
        }
        return turns;
    }

    private void pass(long seconds) {
        for (int i = 0; i < seconds; i++) {
            now += SECOND;
            settle();
        }
    }

    private void fill(String prefix, int keys) {
        for (int i = 0; i < keys; i += 100) {
            store.put(
                    1,
                    IntStream.range(i, i + 100)
                            .mapToObj(n -> prefix + (1_000_000 + n))
                            .toArray(String[]::new));
        }
    }

    private long deleteAll(String prefix) {
        var delete = new TransactionOp.Delete(KeyRange.prefix(prefix.getBytes(UTF_8)), false);
        return ((TransactionResult) store.apply(unconditional(delete))).revision();
    }

    private void compactAll() {
        store.apply(new MvccCommand.Compact(store.put(1, "other")));
    }

    @Test
    void currentWatchOutlivesACompactionInTheSameTurn() {
        Recorder current = new Recorder("a", 0);
        settle();
        store.put(1, "a1", "b", "a2");
        compactAll();
        Recorder late = new Recorder("a", 2);
        settle();
        assertThat(current.seen).containsExactly("a1@2", "a2@2");
        assertThat(late.seen).containsExactly("compacted 3");
        assertThat(watches.size()).isOne();
    }

    @Test
    void snapshotWithoutTheMissedChangesEndsTheWatch() throws IOException {
        Recorder recorder = new Recorder("a", 0);
        store.installAfter(() -> {
            store.put(1, "a");
            compactAll();
        });
        store.put(1, "a");
        settle();
        assertThat(recorder.seen).containsExactly("compacted 3");
    }

    @Test
    void watcherWithoutSpaceHoldsTheHistoryOnlyBrieflyAndDelaysNobody() {
        Recorder brief = new Recorder("a", 0);
        Recorder stuck = new Recorder("a", 0);
        Recorder reading = new Recorder("a", 0);
        brief.allow(0);
        stuck.allow(0);
        settle();
        store.put(1, "a");
        compactAll();
        pass(2);
        assertThat(reading.seen).containsExactly("a@2");
        brief.allow(1);
        pass(6);
        assertThat(brief.seen).containsExactly("a@2");
        assertThat(watches.cancelled()).isOne();
        store.put(1, "other");
        stuck.allow(1);
        settle();
        assertThat(stuck.seen).containsExactly("compacted 3");
    }

    @Test
    void progressNeverPassesAnUndeliveredChange() {
        Recorder recorder = new Recorder("a", 0);
        recorder.allow(0);
        store.put(1, "b");
        store.put(1, "a");
        store.put(1, "b");
        assertThat(watches.through(recorder.watch)).isEqualTo(1);
        settle();
        assertThat(watches.through(recorder.watch)).isEqualTo(2);
        recorder.allow(1);
        settle();
        assertThat(watches.through(recorder.watch)).isEqualTo(4);
        assertThat(recorder.seen).containsExactly("a@3");
    }

    @Test
    void largeRevisionReachesASlowWatcherThoughItIsCompacted() {
        fill("k", 10_000);
        Recorder slow = new Recorder("k", 0);
        slow.allow(1);
        settle();
        long revision = deleteAll("k");
        while (slow.pages.isEmpty() || slow.pages.getLast().isFragment()) {
            compactAll();
            pass(20);
            assertThat(slow.seen).noneMatch(line -> line.startsWith("compacted"));
            slow.allow(1);
        }
        assertThat(slow.seen)
                .hasSize(10_000)
                .isSorted()
                .allMatch(line -> line.endsWith("@" + revision));
        assertThat(slow.pages)
                .hasSizeGreaterThan(5)
                .allMatch(page -> page.bytes() < 2 * WatchPage.BYTES);
    }

    @Test
    void watchersOfOneRangeShareTheirPagesOverManyTurns() {
        fill("k", 3000);
        List<Recorder> crowd =
                Stream.generate(() -> new Recorder("k", 0)).limit(50).toList();
        deleteAll("k");
        assertThat(settle()).isGreaterThan(10);
        for (Recorder recorder : crowd) {
            assertThat(recorder.seen).hasSize(3000);
            assertThat(recorder.pages).isEqualTo(crowd.get(0).pages);
        }
    }

    @Test
    void crowdIsWokenAndReviewedInSlices() {
        List<Recorder> crowd =
                Stream.generate(() -> new Recorder("a", 0)).limit(40_000).toList();
        crowd.forEach(recorder -> recorder.allow(0));
        Recorder last = crowd.getLast();
        last.allow(1);
        settle();
        store.put(1, "a");
        compactAll();
        services.runTurn(now);
        assertThat(crowd.get(0).watch.isCurrent()).isFalse();
        assertThat(last.watch.isCurrent()).as("not woken yet").isTrue();
        assertThat(watches.through(last.watch)).isOne();
        watches.close(crowd.get(crowd.size() - 2).watch);
        settle();
        assertThat(last.seen).containsExactly("a@2");

        pass(1);
        now += 2 * Watches.STALL_NS;
        services.runTurn(now);
        assertThat(watches.cancelled()).isBetween(1L, crowd.size() / 2L);
        assertThat(watches.oldestNeeded()).isEqualTo(2);
        settle();
        assertThat(watches.cancelled()).isEqualTo(crowd.size() - 2);
        assertThat(watches.oldestNeeded()).isEqualTo(4);
    }

    @Test
    void crowdResumesInGroups() {
        store.put(1, "a");
        List<Recorder> crowd = Stream.generate(() -> new Recorder("b", 2))
                .limit(2L * PastScans.MAX_GROUP)
                .toList();
        services.runTurn(now);
        assertThat(crowd.stream().filter(recorder -> recorder.watch.isCurrent()).count())
                .isEqualTo(PastScans.MAX_GROUP);
        settle();
        assertThat(crowd).allMatch(recorder -> recorder.watch.isCurrent());
    }

    @Test
    void watchesThatResumeTogetherShareOneScan() {
        fill("busy", 20_000);
        fill("host", 1000);
        Recorder alone = new Recorder("host1000999", 2);
        int turnsForOne = settle();
        assertThat(turnsForOne).isGreaterThan(2);
        List<Recorder> crowd = IntStream.range(0, 1000)
                .mapToObj(n -> new Recorder("host" + (1_000_000 + n), 2))
                .toList();
        assertThat(settle()).isLessThan(3 * turnsForOne);
        assertThat(crowd).allMatch(recorder -> recorder.seen.size() == 1);
        assertThat(crowd.get(999).seen).isEqualTo(alone.seen);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void everyWatchSeesItsChangesOnceAndInOrder(long seed) throws IOException {
        record Asked(String prefix, long from, Recorder recorder) {}
        SplittableRandom random = new SplittableRandom(seed);
        List<Asked> asked = new ArrayList<>(List.of(new Asked("", 1, new Recorder("", 1))));
        TreeMap<Long, List<String>> written = new TreeMap<>();
        Runnable write = () -> {
            String[] keys = random.ints(1 + random.nextInt(5), 0, 27)
                    .distinct()
                    .mapToObj(n -> Integer.toString(n, 3))
                    .toArray(String[]::new);
            written.put(
                    store.put(random.nextInt(random.nextInt(8) == 0 ? 70_000 : 4000), keys),
                    List.of(keys));
        };
        for (int step = 0; step < 600; step++) {
            int action = random.nextInt(100);
            if (action < 45) {
                write.run();
            } else if (action < 46) {
                store.installAfter(write);
            } else if (action < 56) {
                String prefix = Integer.toString(random.nextInt(9), 3);
                long from = 1L + random.nextInt(written.size() + 10);
                asked.add(new Asked(prefix, from, new Recorder(prefix, from)));
            } else if (action < 75) {
                asked.get(random.nextInt(asked.size()))
                        .recorder
                        .allow(random.nextBoolean() ? random.nextInt(3) : Long.MAX_VALUE);
            } else {
                services.runTurn(now);
            }
        }
        asked.forEach(one -> one.recorder.allow(Long.MAX_VALUE));
        settle();
        for (Asked one : asked) {
            List<String> expected = new ArrayList<>();
            written.tailMap(one.from)
                    .forEach((revision, keys) -> keys.stream()
                            .filter(key -> key.startsWith(one.prefix))
                            .forEach(key -> expected.add(key + "@" + revision)));
            assertThat(one.recorder.seen).isEqualTo(expected);
            boolean continued = false;
            for (WatchPage page : one.recorder.pages) {
                if (continued || page.isFragment()) {
                    long revision = page.through() + (page.isFragment() ? 1 : 0);
                    assertThat(page.changes()).allMatch(change -> change.revision() == revision);
                }
                continued = page.isFragment();
            }
            assertThat(continued).isFalse();
        }
    }
}
