package io.raftd.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.keys.KeyRange;
import io.raftd.kv.DrivenStore;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.command.CoordinationCommand;
import io.raftd.kv.command.QueryResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the delivery of changes from a real store to fast, slow and late watchers. */
class WatchesTest {
    private final KeyValueStore first = new KeyValueStore();
    private final DrivenStore store = new DrivenStore(first);
    private boolean turnRequested;
    private final Watches watches = new Watches(store::query, () -> turnRequested = true, 64 << 10);

    WatchesTest() {
        first.listen(watches::changed);
    }

    private static final class Recorder implements Watcher {
        final List<String> seen = new ArrayList<>();
        long room = Long.MAX_VALUE;

        @Override
        public boolean hasRoom(long bytes) {
            return bytes < room;
        }

        @Override
        public void changes(QueryResult.Changes page) {
            page.changes()
                    .forEach(change ->
                            seen.add(new String(change.key(), UTF_8) + "@" + change.revision()));
        }

        @Override
        public void compacted(long oldest) {
            seen.add("compacted " + oldest);
        }

        @Override
        public void tooSlow() {
            seen.add("too slow");
        }
    }

    private Recorder watch(String prefix, long from) {
        Recorder recorder = new Recorder();
        assertThat(watches.open(KeyRange.prefix(prefix.getBytes(UTF_8)), from, false, recorder))
                .isNotNull();
        return recorder;
    }

    private void settle() {
        int turns = 0;
        do {
            turnRequested = false;
            watches.deliver();
            assertThat(++turns).as("turns without a pause").isLessThan(1000);
        } while (turnRequested);
    }

    @Test
    void currentWatchOutlivesACompactionInTheSameTurn() {
        Recorder current = watch("a", 0);
        store.put(1, "a1", "b", "a2");
        store.apply(new CoordinationCommand.Compact(store.put(1, "b")));
        Recorder late = watch("a", 2);
        settle();
        assertThat(current.seen).containsExactly("a1@2", "a2@2");
        assertThat(late.seen).containsExactly("compacted 3");
        assertThat(watches.size()).isOne();
    }

    @Test
    void snapshotWithoutTheMissedChangesEndsTheWatch() throws IOException {
        Recorder recorder = watch("a", 0);
        store.installAfter(() -> {
            store.put(1, "a");
            store.apply(new CoordinationCommand.Compact(store.put(1, "b")));
        });
        store.put(1, "a");
        settle();
        assertThat(recorder.seen).containsExactly("compacted 3");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 4096})
    void watcherWithoutRoomIsCancelledAndDelaysNobody(long room) {
        Recorder stuck = watch("", 0);
        Recorder reading = watch("", 0);
        stuck.room = room;
        for (int i = 1; i <= 17; i++) {
            assertThat(stuck.seen).isEmpty();
            store.put(1 << 20, "k");
            settle();
            assertThat(reading.seen).hasSize(i);
        }
        assertThat(stuck.seen).containsExactly("too slow");
        assertThat(watches.cancelled()).isOne();
    }

    @Test
    void progressNeverPassesAnUndeliveredChange() {
        Recorder recorder = new Recorder();
        Watch watch =
                requireNonNull(watches.open(KeyRange.of(new byte[] {'a'}), 0, false, recorder));
        recorder.room = 0;
        store.put(1, "ab");
        store.put(1, "a");
        store.put(1, "b");
        assertThat(watches.through(watch)).isEqualTo(1);
        settle();
        assertThat(watches.through(watch)).isEqualTo(2);
        recorder.room = Long.MAX_VALUE;
        settle();
        assertThat(watches.through(watch)).isEqualTo(4);
        assertThat(recorder.seen).containsExactly("a@3");
    }

    @Test
    void watchesShareAMemoryLimit() {
        KeyRange large = KeyRange.of(new byte[20_000]);
        Watch only = requireNonNull(watches.open(large, 0, false, new Recorder()));
        assertThat(watches.open(large, 0, false, new Recorder())).isNull();
        watches.close(only);
        assertThat(watches.open(large, 0, false, new Recorder())).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void everyWatchSeesItsChangesOnceAndInOrder(long seed) throws IOException {
        record Asked(String prefix, long from, Recorder recorder) {}
        SplittableRandom random = new SplittableRandom(seed);
        List<Asked> asked = new ArrayList<>(List.of(new Asked("", 1, watch("", 1))));
        TreeMap<Long, List<String>> written = new TreeMap<>();
        Runnable write = () -> {
            String key = Integer.toString(random.nextInt(27), 3);
            written.put(store.put(random.nextInt(4000), key, key + "x"), List.of(key, key + "x"));
        };
        for (int step = 0; step < 600; step++) {
            int action = random.nextInt(100);
            if (action < 45) {
                write.run();
            } else if (action < 47) {
                store.installAfter(write);
            } else if (action < 57) {
                String prefix = Integer.toString(random.nextInt(9), 3);
                long from = 1L + random.nextInt(written.size() + 10);
                asked.add(new Asked(prefix, from, watch(prefix, from)));
            } else if (action < 75) {
                asked.get(random.nextInt(asked.size())).recorder.room =
                        random.nextBoolean() ? random.nextInt(5000) : Long.MAX_VALUE;
            } else {
                watches.deliver();
            }
        }
        asked.forEach(one -> one.recorder.room = Long.MAX_VALUE);
        settle();
        for (Asked one : asked) {
            List<String> expected = new ArrayList<>();
            written.tailMap(one.from)
                    .forEach((revision, keys) -> keys.stream()
                            .filter(key -> key.startsWith(one.prefix))
                            .forEach(key -> expected.add(key + "@" + revision)));
            assertThat(one.recorder.seen).isEqualTo(expected);
        }
    }
}
