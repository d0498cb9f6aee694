package io.raftd.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.history.ChangeCursor;
import io.raftd.kv.history.History;
import io.raftd.kv.mvcc.KeyView;
import io.raftd.sim.files.CrashableFiles;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the changes that take their old value from the key's previous change. */
class BackReferenceTest extends HistoryModel {
    private History history() {
        return node.store.keys().history();
    }

    /** Overwrites some keys in turn, and returns what the files get for each change. */
    private long overwrite(int count, int rounds, int length) {
        long start = history().end();
        IntStream.range(0, count * rounds).forEach(i -> put("k" + i % count, length));
        return (history().end() - start) / ((long) count * rounds);
    }

    @ParameterizedTest
    @CsvSource({"4, 20, 640, 650", "5, 20, 256, 300", "5, 1000, 512, 560"})
    void valueIsStoredOnceIfItsKeyChangesAgainSoon(
            int featureLevel, int count, int least, int most) {
        level = featureLevel;
        start(true);
        overwrite(count, 1, 256);
        assertThat(overwrite(count, 1, 256)).isBetween((long) least, (long) most);
        assertThat(verify(node)).isZero();
    }

    @Test
    void filesKeepTheirFormatUntilTheLevelRises() throws IOException {
        level = 4;
        start(true);
        write(300);
        byte[] before = node.snapshot();
        long end = history().end();
        write(50);
        long atLevelFour = history().end();
        assertThat(restart(node.disk.killed(), before).store.keys().history().end())
                .isEqualTo(atLevelFour)
                .isGreaterThan(end);

        raise(History.BACK_REFERENCE_LEVEL);
        overwrite(3, 1, 1000);
        assertThat(overwrite(3, 9, 1000)).isLessThan(1050);
        write(300);
        assertThat(verify(restart(node.disk.killed(), before))).isZero();
        byte[] after = node.snapshot();
        node = restart(node.disk.powerLost(), after);
        overwrite(3, 1, 1000);
        assertThat(overwrite(3, 9, 1000)).isLessThan(1050);
        assertThat(verify(node)).isZero();
        assertThat(node.warnings).isEmpty();
    }

    /** A start divides the files into other chunks than those that were trimmed. */
    @Test
    void trimKeepsReferencedChangesWhateverTheRevision() throws IOException {
        start(true);
        write(900);
        byte[] snapshot = node.snapshot();
        for (long oldest = 100; oldest < 900; oldest += 23) {
            apply(new MvccCommand.TrimHistory(oldest));
            node.finishJobs();
            assertThat(verify(node)).isEqualTo(oldest);
            FiledStore restarted = restart(node.disk.killed(), snapshot);
            assertThat(verify(restarted)).isEqualTo(oldest);
            assertThat(restarted.warnings).isEmpty();
        }
        assertThat(node.warnings).isEmpty();
    }

    @Test
    void startFindsReferencedChangesBeforeTheOldestRevision() throws IOException {
        start(true);
        write(900);
        apply(new MvccCommand.TrimHistory(800));
        byte[] snapshot = node.snapshot();
        node = restart(node.disk.powerLost(), snapshot);
        assertThat(verify(node)).isEqualTo(800);
        assertThat(node.warnings).isEmpty();
    }

    @Test
    void referencesAreFollowedOnlyForThoseWhoWantTheOldValues() {
        start(true);
        overwrite(50, 4, 100);
        node.finishJobs();
        for (boolean previous : List.of(false, true)) {
            Change change = node.await(budget -> {
                ChangeCursor cursor = node.store
                        .reader()
                        .changes(60, 0, previous ? KeyRange.prefix(new byte[0]) : null);
                return cursor.advance(budget) ? cursor.change() : null;
            });
            assertThat(change.previous())
                    .usingRecursiveComparison()
                    .isEqualTo(previous ? changes.get(58).previous() : null);
        }
    }

    @Test
    void oldChangesGoOnceNothingRefersToThem() {
        start(true);
        overwrite(100, 20, 500);
        apply(new MvccCommand.TrimHistory(revision));
        node.finishJobs();
        assertThat(node.disk.used()).isBetween(50_000L, 50_000L + 3 * FiledStore.FILE);
        IntStream.range(0, 20).forEach(i -> put("new" + i, 500));
        apply(new MvccCommand.TrimHistory(revision));
        node.finishJobs();
        assertThat(node.disk.used()).isLessThanOrEqualTo(2 * FiledStore.FILE);
    }

    /** Each change fills a chunk, and half of the spare heap describes 1,000 chunks. */
    @ParameterizedTest
    @CsvSource({"4, 20, 1000", "5, 1, 999", "5, 20, 980", "5, 200, 1000"})
    void limitOfTheHeapCostsTheOldestChunksAndTheirReferrers(
            int featureLevel, int count, int kept) {
        level = featureLevel;
        start(true);
        overwrite(count, 1200 / count, 2048);
        node.finishJobs();
        history().limitHeap(() -> 160_000);
        history().retention().check();
        node.finishJobs();
        assertThat(verify(node)).isEqualTo(revision - kept + 1);
        assertThat(node.warnings).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Damage.class)
    void damageCostsTheChangesThatReferToItAndNoLaterOne(Damage damage) {
        start(true);
        overwrite(200, 10, 507);
        apply(new MvccCommand.TrimHistory(1000));
        node.finishJobs();
        damage(node.disk, node.files().get(2), damage);
        assertThat(verify(node)).isBetween(1020L, 1120L);
        assertThat(node.warnings)
                .isNotEmpty()
                .allMatch(text -> text.contains("no key is affected"));
    }

    /** Overwrites some keys in turn, and returns the revisions by the positions of the changes. */
    private NavigableMap<Long, Long> revisionsOf(int count, int changes, int length) {
        NavigableMap<Long, Long> revisions = new TreeMap<>();
        for (int i = 0; i < changes; i++) {
            revisions.put(history().end(), revision + 1);
            put("k" + i % count, length);
        }
        return revisions;
    }

    /** The value would be too old by one write, and nothing else would differ. */
    @Test
    void referenceToAChangeOfAnotherRevisionIsInvalid() {
        start(true);
        NavigableMap<Long, Long> revisions = revisionsOf(1, 100, 1500);
        long referenced = revisions.ceilingKey(2L * FiledStore.FILE + 4000);
        int at = (int) (referenced % FiledStore.FILE);
        int length = (int) (referenced - revisions.lowerKey(referenced));
        node.finishJobs();
        String file = node.files().get(2);
        byte[] bytes = node.disk.bytes(file).clone();
        System.arraycopy(bytes, at - length, bytes, at, length);
        node.disk.put(file, bytes);
        long referrer = revisions.higherEntry(referenced).getValue();
        apply(new MvccCommand.TrimHistory(referrer));
        assertThat(verify(node)).isEqualTo(referrer + 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 7})
    void receiverOffersEachChangeWhoseOldValueHasArrived(int chunks) throws IOException {
        start(true);
        NavigableMap<Long, Long> revisions = revisionsOf(100, 1000, 50);
        byte[] snapshot = node.snapshot();
        FiledStore follower = new FiledStore(new CrashableFiles());
        long arrived = send(follower, node.store.appliedIndex(), chunks);
        follower.directory.receiver().markReceived(node.store.appliedIndex());
        FiledStore installed = restart(follower.disk.powerLost(), snapshot);
        assertThat(verify(installed))
                .isEqualTo(revisions.ceilingEntry(history().end() - arrived).getValue() + 100);
        assertThat(installed.warnings).isEmpty();
    }

    /** A start cannot read back across the jump, although a view has kept the files before it. */
    @Test
    void noReferenceCrossesAJumpOfTheRevision() throws IOException {
        start(true);
        overwrite(10, 5, 100);
        try (KeyView view = node.store.reader().keys(10)) {
            apply(new MvccCommand.Advance(1000));
            revision = 1000;
            states.put(revision, List.copyOf(keys.values()));
            overwrite(10, 5, 100);
            verify(node, view);
        }
        byte[] snapshot = node.snapshot();
        FiledStore restarted = restart(node.disk.killed(), snapshot);
        assertThat(verify(restarted)).isEqualTo(1001);
        assertThat(restarted.warnings).isEmpty();
    }
}
