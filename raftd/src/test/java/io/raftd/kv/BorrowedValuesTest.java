package io.raftd.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.history.History;
import io.raftd.storage.CrashableFiles;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the changes that take their old value from the key's previous change. */
class BorrowedValuesTest extends HistoryModel {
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

        raise(History.BORROWING_LEVEL);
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
    void trimKeepsTheLendersWhateverTheRevision() throws IOException {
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
    void startFindsTheLendersBeforeTheOldestRevision() throws IOException {
        start(true);
        write(900);
        apply(new MvccCommand.TrimHistory(800));
        byte[] snapshot = node.snapshot();
        node = restart(node.disk.powerLost(), snapshot);
        assertThat(verify(node)).isEqualTo(800);
        assertThat(node.warnings).isEmpty();
    }

    @Test
    void lendersGoOnceNobodyBorrowsFromThem() {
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

    @ParameterizedTest
    @EnumSource(Damage.class)
    void damageToALenderCostsItsBorrowersAndNoLaterChange(Damage damage) {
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

    /** The value would be too old by one write, and nothing else would differ. */
    @Test
    void changeOfAnotherRevisionLendsNothing() {
        start(true);
        IntStream.range(0, 600).forEach(i -> put("k", 1024 - 41));
        apply(new MvccCommand.TrimHistory(400));
        node.finishJobs();
        String file = node.files().get(0);
        node.disk.put(file, node.disk.bytes(node.files().get(1)).clone());
        assertThat(verify(node)).isGreaterThan(400);
    }

    @Test
    void receiverOffersTheChangesWhoseLendersHaveArrived() throws IOException {
        start(true);
        overwrite(100, 10, 460);
        byte[] snapshot = node.snapshot();
        FiledStore follower = new FiledStore(new CrashableFiles());
        long arrived = send(follower, node.store.appliedIndex(), 40) / 500;
        follower.directory.markReceived(node.store.appliedIndex());
        FiledStore installed = restart(follower.disk.powerLost(), snapshot);
        assertThat(revision - verify(installed)).isBetween(arrived - 110, arrived - 90);
        assertThat(installed.warnings).isEmpty();
    }

    @Test
    void newestChangesOutliveTheLendersThatAFullDiskTakes() {
        node = new FiledStore(new CrashableFiles(), new StoreHeap(0, 64 << 10, Long.MAX_VALUE));
        start(true);
        overwrite(400, 3, 500);
        node.finishJobs();
        node.disk.limit(node.disk.used());
        for (int i = 0; i < 2; i++) {
            node.store.checkFiles();
            node.finishJobs();
        }
        assertThat(node.disk.used()).isLessThan(400 * 500 * 3 / 4);
        assertThat(verify(node)).isBetween(revision - 200, revision - 15);
        for (int i = 0; i < 10; i++) {
            overwrite(400, 1, 500);
            assertThat(verify(node)).isLessThan(revision - 15);
        }
        assertThat(node.warnings).noneMatch(text -> text.contains("cannot read"));
    }
}
