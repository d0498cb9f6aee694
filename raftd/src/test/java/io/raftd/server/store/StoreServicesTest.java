package io.raftd.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.capacity.MemoryPlan;
import io.raftd.keys.KeyRange;
import io.raftd.kv.DrivenStore;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.StoreHeap;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.history.HistorySpace;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.history.HistoryDirectory;
import io.raftd.watch.WatchPage;
import io.raftd.watch.Watcher;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how much history a node keeps for its clients. No time passes here, as hardly any does
 * while a node catches up.
 */
class StoreServicesTest {
    private static final int DISK = 4 << 20;
    private static final String[] KEYS =
            IntStream.range(0, 100).mapToObj(n -> "key" + n).toArray(String[]::new);

    private final CrashableFiles disk = new CrashableFiles();
    private final DrivenStore store = new DrivenStore(new KeyValueStore(
            new HistorySpace(new HistoryDirectory(disk, 4096), 64 << 10, Assertions::fail),
            StoreHeap.UNLIMITED));
    private final StoreServices services = new StoreServices(
            store.local(),
            input -> false,
            Assertions::fail,
            () -> new MemoryPlan(64 << 20),
            () -> {});
    private final StoreReader reader = store.local().reader();

    @BeforeEach
    void limitHistory() {
        disk.space().limit(DISK);
        store.apply(new MvccCommand.LimitHistory(DISK / 64));
    }

    private void write(int transactions) {
        for (int i = 0; i < transactions; i++) {
            services.runTurn(0);
            store.put(1, KEYS);
            assertThat(disk.used()).isLessThan(DISK / 4 + (32 << 10));
        }
    }

    @Test
    void callKeepsItsRevisionUntilItIsAnswered() {
        long revision = reader.revision() + 1;
        Runnable release = services.retainHistory();
        write(20);
        assertThat(reader.oldestRevision()).isGreaterThan(revision);
        assertThat(reader.oldestRetained()).isLessThanOrEqualTo(revision);
        release.run();
        write(1);
        assertThat(reader.oldestRetained()).isEqualTo(reader.oldestRevision());
    }

    @Test
    void callLosesItsRevisionWhenTheDiskRunsShort() {
        long revision = reader.revision() + 1;
        services.retainHistory();
        write(200);
        assertThat(reader.oldestRetained()).isGreaterThan(revision);
    }

    @Test
    void scanThatCannotKeepUpLosesItsRevisions() {
        Watcher deaf = new Watcher() {
            @Override
            public void changes(WatchPage page) {}

            @Override
            public void compacted(long oldest) {}
        };
        // Every change concerns all of these ranges, so a turn scans fewer changes than it applies.
        for (int i = 0; i < 3000; i++) {
            var keys = new KeyRange("a".getBytes(UTF_8), ("z" + i).getBytes(UTF_8));
            services.watches().open(keys, 0, deaf);
        }
        long revision = reader.revision() + 1;
        write(200);
        assertThat(reader.oldestRetained()).isGreaterThan(revision);
    }
}
