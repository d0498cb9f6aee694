package io.raftd.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.kv.command.Item;
import io.raftd.kv.history.History;
import io.raftd.sim.files.CrashableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the history on a disk that lacks the space for all referenced changes. */
class TightHistoryTest {
    enum Load {
        OVERWRITES,
        /** The new format saves hardly any space here. */
        FEW_REFERENCES,
        /** Small changes refer to large values. */
        DELETIONS,
        MIXED
    }

    private static final class Run extends HistoryModel {
        final byte[] snapshot;
        final long index;

        Run(Load load) throws IOException {
            level = History.BACK_REFERENCE_LEVEL;
            start(true);
            for (int i = 0; i < 500; i++) {
                switch (load) {
                    case OVERWRITES -> put("k" + i % 160, 1400);
                    case FEW_REFERENCES -> put(i % 10 == 0 ? "k" + i % 120 : "new" + i, 2000);
                    case DELETIONS -> putOrDelete(i < 400, "k" + (1000 + i % 100));
                    case MIXED ->
                        put("k" + random.nextInt(150), random.nextInt(i % 30 == 0 ? 20_000 : 1500));
                }
            }
            snapshot = node.snapshot();
            index = node.store.appliedIndex();
        }

        private void putOrDelete(boolean puts, String key) {
            if (puts) {
                put(key, 2000);
            } else {
                delete(key);
            }
        }

        /** Lets another program take the space that the node frees, until {@code space} is left. */
        Run shrunkTo(long space) {
            for (int i = 0; i < 30; i++) {
                node.finishJobs();
                node.disk.space().limit(Math.max(space, node.disk.used()));
                node.store.checkFiles();
            }
            node.finishJobs();
            return this;
        }

        /**
         * Goes on with the files that release 1.2.0 left after the overwrites and
         * {@code shrunkTo(200_000)}.
         */
        static Run withExcerpt() throws IOException {
            Run run = new Run(Load.OVERWRITES);
            CrashableFiles disk = new CrashableFiles();
            try (ZipInputStream zip = new ZipInputStream(
                    Run.class.getResourceAsStream("/history-with-excerpt.zip"))) {
                for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
                    if (!file.isDirectory()) {
                        disk.put(file.getName(), zip.readAllBytes());
                    }
                }
            }
            disk.space().limit(200_000);
            run.node = run.restart(disk, run.snapshot);
            return run;
        }

        Run restarted() throws IOException {
            node = restart(node.disk.killed(), snapshot);
            return this;
        }

        /** Goes on with a follower that has received the snapshot. */
        Run sentTo(long space) throws IOException {
            FiledStore follower = new FiledStore(new CrashableFiles());
            follower.disk.space().limit(space);
            sendTo(follower);
            follower.directory.receiver().markReceived(index);
            node = restart(follower.disk.powerLost(), snapshot);
            return this;
        }

        void sendTo(FiledStore follower) throws IOException {
            sendTo(follower, sent -> {});
        }

        void sendTo(FiledStore follower, LongConsumer meanwhile) throws IOException {
            byte[] part = node.directory.send(index, 0, 5000);
            for (long back = 0;
                    part.length > 0 && follower.directory.receiver().receive(index, back, part); ) {
                back += part.length;
                meanwhile.accept(back);
                part = node.directory.send(index, back, 5000);
            }
        }

        long oldest() {
            long oldest = verify(node);
            assertThat(node.warnings).noneMatch(text -> text.contains("cannot read"));
            return oldest;
        }

        /** Returns the size that the readable changes would have at level 4. */
        long reach() {
            long oldest = oldest();
            return changes.stream()
                    .filter(change -> change.revision() >= oldest)
                    .mapToLong(change -> 66
                            + change.key().length
                            + size(change.item())
                            + size(change.previous()))
                    .sum();
        }

        private static int size(@Nullable Item item) {
            return item == null ? 0 : 32 + item.value().length;
        }

        List<String> excerpts() {
            return node.disk.list("history").stream()
                    .filter(name -> name.contains(".excerpt"))
                    .map(name -> "history/" + name)
                    .toList();
        }
    }

    static Stream<Arguments> disks() {
        return Stream.of(Load.values())
                .flatMap(load -> Stream.of(100_000, 200_000, 400_000, 2_000_000)
                        .map(space -> Arguments.of(load, space)));
    }

    @ParameterizedTest
    @MethodSource("disks")
    void diskThatShrinksDropsReferencedChangesAndTheirReferrers(Load load, int space)
            throws IOException {
        Run run = new Run(load).shrunkTo(space);
        assertThat(run.oldest()).isGreaterThan(2);
        assertThat(run.node.disk.used()).isLessThan(space * 7L / 8 + FiledStore.FILE);
        assertThat(run.excerpts()).isEmpty();
        long oldest = run.restarted().oldest();
        assertThat(run.sentTo(100_000_000).oldest()).isLessThanOrEqualTo(oldest);
    }

    @ParameterizedTest
    @EnumSource(Load.class)
    void diskWithSpaceForReferencedChangesKeepsItsWholeAllowance(Load load) throws IOException {
        Run run = new Run(load).shrunkTo(2_000_000);
        long allowance = run.node.store.keys().history().limit();
        assertThat(run.restarted().reach()).isGreaterThanOrEqualTo(allowance);
        assertThat(run.sentTo(2_000_000).reach()).isGreaterThanOrEqualTo(allowance);
    }

    @ParameterizedTest
    @MethodSource("disks")
    void smallReceiverTakesWhatFitsAndGoesOn(Load load, int space) throws IOException {
        Run run = new Run(load).sentTo(space);
        assertThat(run.node.disk.used()).isLessThan(space * 7L / 8 + FiledStore.FILE);
        run.put("k0", 10);
        assertThat(run.oldest()).isLessThanOrEqualTo(run.revision);
    }

    static Stream<Arguments> transfers() {
        return Stream.of(400_000, 100_000_000)
                .flatMap(space -> Stream.iterate(
                                10_000, sent -> sent <= 150_000, sent -> sent + 30_000)
                        .map(sent -> Arguments.of(space, sent)));
    }

    @ParameterizedTest
    @MethodSource("transfers")
    void leaderWhoseDiskFillsDuringATransferPassesOnWhatItKeeps(int space, int after)
            throws IOException {
        Run run = new Run(Load.FEW_REFERENCES);
        FiledStore follower = new FiledStore(new CrashableFiles());
        follower.disk.space().limit(space);
        follower.directory.write(0, ByteBuffer.allocate(250_000));
        run.sendTo(follower, sent -> run.shrunkTo(sent > after ? 100_000 : 100_000_000));
        long oldest = run.shrunkTo(100_000).restarted().oldest();
        follower.directory.receiver().markReceived(run.index);
        run.node = run.restart(follower.disk.powerLost(), run.snapshot);
        assertThat(run.oldest()).isLessThanOrEqualTo(oldest).isLessThan(run.revision);
    }

    /** Release 1.2.0 offered the revisions from 482 on, which all refer to the excerpt. */
    @Test
    void excerptOfAnEarlierReleaseGivesItsWholeHistory() throws IOException {
        Run run = Run.withExcerpt();
        assertThat(run.oldest()).isEqualTo(482);
        assertThat(run.shrunkTo(200_000).shrunkTo(0).node.warnings).isEmpty();
        assertThat(run.restarted().oldest()).isEqualTo(482);
        assertThat(run.sentTo(100_000_000).oldest()).isEqualTo(482);
    }

    @Test
    void excerptGoesWithItsReferrers() throws IOException {
        Run run = Run.withExcerpt().shrunkTo(200_000);
        assertThat(run.excerpts()).hasSize(1);

        for (int i = 0; i < 40; i++) {
            run.put("k" + i % 5, 1400);
            run.node.finishJobs();
            assertThat(run.oldest()).isLessThan(run.revision);
        }
        assertThat(run.reach()).isGreaterThanOrEqualTo(FiledStore.BUFFER);
        assertThat(run.excerpts()).isEmpty();
        assertThat(run.node.warnings).isEmpty();
    }

    /**
     * The jobs lag behind the writes, so changes arrive while the ones that they refer to are
     * dropped.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void writesGoOnWhileTheDiskShrinks(int seed) throws IOException {
        Run run = new Run(Load.MIXED);
        run.random.setSeed(seed);
        long firstReplayed = run.revision + 1;
        for (int i = 0; i < 150; i++) {
            run.node.disk.space().limit(Math.max(150_000, run.node.disk.used() + 30_000));
            run.node.store.checkFiles();
            if (run.random.nextBoolean()) {
                run.put("k" + run.random.nextInt(150), run.random.nextInt(1500));
            }
            if (!run.node.jobs.isEmpty()) {
                run.node.jobs.remove().run();
            }
            if (i % 10 == seed) {
                assertThat(run.oldest()).isLessThanOrEqualTo(run.revision);
                FiledStore killed = run.restart(run.node.disk.killed(), run.snapshot);
                assertThat(run.verify(killed)).isLessThanOrEqualTo(firstReplayed);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(HistoryModel.Damage.class)
    void damagedExcerptCostsOnlyTheChangesThatReferToIt(HistoryModel.Damage damage)
            throws IOException {
        Run run = Run.withExcerpt();
        long referrers = run.revision;
        run.put("new", 10);

        run.damage(run.node.disk, run.excerpts().get(0), damage);

        assertThat(run.verify(run.restart(run.node.disk.killed(), run.snapshot)))
                .isBetween(referrers - 10, referrers + 1);
        assertThat(run.verify(run.node)).isEqualTo(referrers + 1);
        assertThat(run.node.warnings).singleElement().asString().contains("no key is affected");
    }
}
