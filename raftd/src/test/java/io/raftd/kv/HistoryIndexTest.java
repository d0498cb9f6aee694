package io.raftd.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.kv.command.MvccCommand;
import io.raftd.sim.files.CrashableFiles;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts a store from the index of its history, also with files that are damaged or gone. */
@ParameterizedClass(name = "level {0}")
@ValueSource(ints = {4, 5})
class HistoryIndexTest extends HistoryModel {
    HistoryIndexTest(int level) {
        this.level = level;
    }

    /** Writes a history that is long enough for an index, and returns its snapshot. */
    private byte[] indexedSnapshot() throws IOException {
        start(true);
        write(2500);
        byte[] snapshot = node.snapshot();
        assertThat(node.disk.bytes(mark())).isNotEmpty();
        return snapshot;
    }

    private String mark() throws IOException {
        return node.disk.list("history").stream()
                .filter(name -> name.endsWith(".mark"))
                .map(name -> "history/" + name)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void startWithAnIndexReadsNoChangeAndHasThemAll() throws IOException {
        byte[] snapshot = indexedSnapshot();
        for (int round = 0; round < 3; round++) {
            CrashableFiles zeroed = node.disk.powerLost();
            node.files().forEach(file -> zeroed.put(file, new byte[FiledStore.FILE]));
            assertThat(new FiledStore(zeroed).load(snapshot).store.reader().oldestRetained())
                    .isZero();

            write(100);
            node = restart(node.disk.powerLost(), snapshot);
            write(100);
            assertThat(verify(node)).isZero();
            assertThat(node.store.reader().oldestViewable()).isLessThanOrEqualTo(1);
            assertThat(node.warnings).isEmpty();
            snapshot = node.snapshot();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FLIPPED", "CUT", "ZEROS", "MISPLACED"})
    void damagedIndexCostsNoChange(Damage damage) throws IOException {
        byte[] snapshot = indexedSnapshot();
        damage(node.disk, mark(), damage);

        assertThat(verify(restart(node.disk.killed(), snapshot))).isZero();
    }

    @ParameterizedTest
    @CsvSource({"MISSING, false", "MISSING, true", "CUT, false", "CUT, true"})
    void startFindsAGapInTheFilesDespiteAnIndex(Damage damage, boolean atTheEnd)
            throws IOException {
        byte[] snapshot = indexedSnapshot();
        int last = node.files().size() - 1;
        damage(node.disk, node.files().get(atTheEnd ? last : last / 2), damage);

        FiledStore restarted = restart(node.disk.killed(), snapshot);

        long announced = restarted.store.reader().oldestRetained();
        assertThat(verify(restarted)).isEqualTo(announced).isGreaterThan(revision / 4);
        assertThat(restarted.warnings).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(Damage.class)
    void firstReaderFindsDamageThatAStartWithAnIndexMissed(Damage damage) throws IOException {
        byte[] snapshot = indexedSnapshot();
        damage(node.disk, node.files().get(node.files().size() / 2), damage);

        FiledStore restarted = restart(node.disk.killed(), snapshot);

        // At level 5, up to a third of these changes may refer to the damaged ones.
        assertThat(verify(restarted))
                .isBetween(revision / 4, revision * (level == 4 ? 75 : 85) / 100);
        assertThat(restarted.warnings)
                .isNotEmpty()
                .allMatch(text -> text.contains("no key is affected"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 2500, 2600})
    void indexOutlivesTheFilesThatWereTrimmed(int oldest) throws IOException {
        byte[] snapshot = indexedSnapshot();
        write(200);
        apply(new MvccCommand.TrimHistory(oldest));
        node.finishJobs();

        FiledStore loaded = new FiledStore(node.disk.killed()).load(snapshot);
        assertThat(loaded.store.reader().oldestRetained()).isBetween(oldest - 200L, (long) oldest);
        FiledStore restarted = restart(node.disk.killed(), snapshot);
        assertThat(verify(restarted)).isEqualTo(oldest);
        assertThat(restarted.warnings).isEmpty();
    }

    @Test
    void indexOfAnotherStoreIsRejected() throws IOException {
        HistoryIndexTest other = new HistoryIndexTest(level);
        other.random.setSeed(2);
        other.indexedSnapshot();
        byte[] snapshot = indexedSnapshot();
        node.disk.put(mark(), other.node.disk.bytes(other.mark()));

        assertThat(verify(restart(node.disk.killed(), snapshot))).isZero();
    }

    @Test
    void indexKeepsAsManyOldRevisionsInASmallerHeapAsAScan() throws IOException {
        indexedSnapshot();
        for (int i = 100; i < 300; i++) {
            put("gone" + i, 1);
            delete("gone" + i);
        }
        long lastDeletion = revision;
        put("k1", 1);
        byte[] snapshot = node.snapshot();
        StoreHeap small = new StoreHeap(0, 4000, Long.MAX_VALUE);
        CrashableFiles withoutIndex = node.disk.killed();
        withoutIndex.put(mark(), new byte[0]);

        FiledStore indexed = new FiledStore(node.disk.killed(), small).load(snapshot);
        FiledStore scanned = new FiledStore(withoutIndex, small).load(snapshot);

        assertThat(indexed.store.reader().oldestViewable())
                .isEqualTo(scanned.store.reader().oldestViewable())
                .isBetween(lastDeletion - 400, lastDeletion);
        assertThat(verify(indexed)).isEqualTo(verify(scanned));
    }
}
