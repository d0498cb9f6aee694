package io.raftd.storage;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.acceptance.Case;
import io.raftd.fixture.Sample;
import io.raftd.node.port.FileCheck;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.Snapshot;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.sim.files.Operation;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.log.CoveredGap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Crashes the repair of lost files at each of its writes. */
@Tag(Sample.TAG)
class LostFilesCrashTest {
    private static final int IN_MEMORY = 30;

    /** What another program does to a directory of four segments and a snapshot in the second. */
    enum Loss {
        COVERED_SEGMENT,
        MIDDLE_SEGMENT,
        LAST_SEGMENT,
        LAST_TWO_SEGMENTS_CUT,
        MIDDLE_SEGMENT_DAMAGED,
        LAST_SEGMENT_DAMAGED,
        SNAPSHOT,
        HARD_STATE,
        EVERYTHING;

        void strike(CrashableFiles files) {
            List<String> log =
                    files.list("log").stream().map(name -> "log/" + name).toList();
            assertThat(log).hasSize(4);
            switch (this) {
                case COVERED_SEGMENT -> files.remove(log.get(0));
                case MIDDLE_SEGMENT -> files.remove(log.get(2));
                case LAST_SEGMENT -> files.remove(log.get(3));
                case LAST_TWO_SEGMENTS_CUT ->
                    log.subList(2, 4)
                            .forEach(file ->
                                    files.put(file, Arrays.copyOf(files.bytes(file), 9000)));
                case MIDDLE_SEGMENT_DAMAGED -> files.rot(log.get(2), 20, false);
                case LAST_SEGMENT_DAMAGED -> files.rot(log.get(3), 9000, false);
                case SNAPSHOT ->
                    files.remove("snapshots/" + files.list("snapshots").get(0));
                case HARD_STATE -> files.put(HardStateFile.NAME, new byte[0]);
                case EVERYTHING -> {
                    SNAPSHOT.strike(files);
                    HARD_STATE.strike(files);
                    log.forEach(files::remove);
                }
            }
        }
    }

    /** What a start finds, from worst to best. */
    private enum Start {
        /** Only the commit hint or the leader can tell that entries are missing. */
        SHORTER,
        DAMAGED,
        COMPLETE
    }

    private static TestDirectory directory() throws IOException {
        TestDirectory directory = new TestDirectory().append(75, 3000).idle();
        snapshot(directory, directory.log.get(25));
        return directory;
    }

    private static void snapshot(TestDirectory directory, Entry entry) throws IOException {
        directory.storage().snapshots().write(PeerSnapshot.point(entry), BlobMachine.after(entry));
    }

    private static Start start(CrashableFiles files, List<Entry> log) {
        return start(files, log, log.size());
    }

    /** Starts on the files. They are complete if they have the log up to the given index. */
    private static Start start(CrashableFiles files, List<Entry> log, int durable) {
        Opened opened;
        try {
            opened = TestDirectory.open(files);
        } catch (StorageFailure refusal) {
            if (refusal.kind() != StorageFailure.Kind.CORRUPT) {
                assertThat(refusal).hasMessageContainingAll("cannot read", "Input/output error");
            }
            return Start.DAMAGED;
        }
        assertThat(opened.recovered().hardState()).isEqualTo(new HardState(1, TestRecords.N1));
        LogSummary found = opened.recovered().log();
        if (found.firstIndex() <= found.lastIndex()) {
            assertThat(opened.storage().read(found.firstIndex(), Integer.MAX_VALUE))
                    .isEqualTo(log.subList((int) found.firstIndex() - 1, (int) found.lastIndex()));
        }
        return found.lastIndex() >= durable ? Start.COMPLETE : Start.SHORTER;
    }

    @Case("S60/crash")
    @ParameterizedTest
    @EnumSource
    void crashDuringARepairLosesNothingMoreAndCrashAfterItLosesNothing(Loss loss)
            throws IOException {
        for (int inMemory : List.of(3, IN_MEMORY)) {
            TestDirectory directory = directory();
            CrashableFiles files = directory.files;
            List<Entry> log = directory.log;
            DataDirectory storage = directory.storage();
            loss.strike(files);
            if (loss.name().endsWith("DAMAGED")) {
                assertThatThrownBy(() -> log.forEach(entry -> storage.verify(entry.index())))
                        .isInstanceOf(StorageFailure.class);
            }
            crashAtEachWrite(files, log, start(files.killed(), log));

            if (!storage.checkFiles().isUsable()) {
                storage.rewrite(TestRecords.tail(log, inMemory), log.size() - 1);
            }
            Start rewritten = start(files.powerLost(), log);
            assertThat(rewritten).isNotEqualTo(Start.SHORTER);
            crashAtEachWrite(files, log, rewritten);
            if (storage.checkFiles().verdict() == FileCheck.Verdict.NEEDS_SNAPSHOT) {
                snapshot(directory, log.get(log.size() - 3));
            }

            assertThat(start(files.powerLost(), log)).isEqualTo(Start.COMPLETE);
            crashAtEachWrite(files, log, Start.COMPLETE);
            assertThat(storage.checkFiles()).isEqualTo(FileCheck.INTACT);
            assertThat(files.powerLost().stat(".log-rewritten")).isNull();
            assertThat(start(files.powerLost(), log)).isEqualTo(Start.COMPLETE);
        }
    }

    @Case("S60/crash")
    @Test
    void gapIsDamageUnlessTheSnapshotCoversAllOfIt() throws IOException {
        TestDirectory directory = directory();
        int next = (int)
                DirectoryLayout.firstIndexOfSegment(directory.files.list("log").get(3));
        Loss.MIDDLE_SEGMENT.strike(directory.files);
        CoveredGap.expect(new FailStopFiles(directory.files));

        snapshot(directory, directory.log.get(next - 3));
        assertThat(start(directory.files.killed(), directory.log)).isEqualTo(Start.DAMAGED);
        snapshot(directory, directory.log.get(next - 2));
        assertThat(start(directory.files.killed(), directory.log)).isEqualTo(Start.COMPLETE);
    }

    /** How long the reads of a segment fail, although none of its bytes has changed. */
    enum ReadError {
        UNTIL_THE_REPAIR,
        UNTIL_THE_CRASH,
        /** Until the crash, and in each file of the log, even a new one. */
        OF_THE_VOLUME,
        FOR_GOOD
    }

    /** Each kind of error in each segment, for a snapshot before, in or after that segment. */
    static Stream<Arguments> readErrors() {
        List<Arguments> cases = new ArrayList<>();
        for (ReadError error : ReadError.values()) {
            for (int segment = 0; segment < (error == ReadError.OF_THE_VOLUME ? 1 : 4); segment++) {
                for (int snapshot : List.of(0, 26, 50, 70, 76)) {
                    for (int inMemory : List.of(0, 8, IN_MEMORY)) {
                        cases.add(Arguments.of(error, segment, snapshot, inMemory));
                    }
                }
            }
        }
        return IntStream.range(0, cases.size())
                .filter(i -> i % Sample.of(7, 1) == 0)
                .mapToObj(cases::get);
    }

    @Case("S60/crash")
    @ParameterizedTest
    @MethodSource("readErrors")
    void transientReadErrorNeverPreventsAStart(
            ReadError error, int segment, int snapshot, int inMemory) throws IOException {
        TestDirectory directory = new TestDirectory().append(75, 3000).idle();
        CrashableFiles files = directory.files;
        List<Entry> log = directory.log;
        DataDirectory storage = directory.storage();
        if (snapshot > 0) {
            snapshot(directory, log.get(snapshot - 1));
        }
        if (error == ReadError.OF_THE_VOLUME) {
            files.faults().failReads(file -> file.startsWith("log/"));
        } else {
            files.rot("log/" + files.list("log").get(segment), 9000, true);
        }
        assertThatThrownBy(() -> log.forEach(entry -> storage.verify(entry.index())))
                .isInstanceOf(StorageFailure.class);
        assertThat(storage.checkFiles().verdict()).isEqualTo(FileCheck.Verdict.NEEDS_REWRITE);
        if (error == ReadError.UNTIL_THE_REPAIR) {
            readable(files);
        }
        Function<CrashableFiles, Start> start =
                left -> start(error == ReadError.FOR_GOOD ? left : readable(left), log);
        Start least = error == ReadError.FOR_GOOD ? Start.DAMAGED : Start.COMPLETE;
        crashAtEachWrite(files, start, least);

        long intactFrom = 0;
        for (int round = 0; round < 2 && !storage.checkFiles().isUsable(); round++) {
            intactFrom = storage.rewrite(TestRecords.tail(log, inMemory), log.size() + 1);
            if (storage.checkFiles().isUsable()) {
                // The old segment must not win against entries that only the new one has.
                files.faults().watch((operation, file) -> {});
                directory.append(2, 100).idle();
                crashAtEachWrite(files, start, least);
            }
        }
        if (intactFrom > snapshot + 1) {
            snapshot(directory, log.get((int) intactFrom - 2));
        }

        assertThat(start.apply(files.powerLost())).isEqualTo(Start.COMPLETE);
        crashAtEachWrite(files, start, Start.COMPLETE);
        files.faults().failReads(file -> false);
        if (!storage.checkFiles().isUsable()) {
            storage.rewrite(TestRecords.tail(log, log.size() + 1 - (int) intactFrom), log.size());
        }
        assertThat(storage.checkFiles()).isEqualTo(FileCheck.INTACT);
    }

    private static CrashableFiles readable(CrashableFiles files) {
        files.list("log").forEach(name -> files.rot("log/" + name, -1, true));
        return files;
    }

    /** The start that finishes a repair writes too, and a later start must accept the result. */
    @Case("S60/crash")
    @ParameterizedTest
    @ValueSource(ints = {26, 70})
    void startThatFinishesARepairMayCrashToo(int snapshot) throws IOException {
        TestDirectory directory = overlapping(snapshot);
        CrashableFiles files = directory.files.killed();
        crashAtEachWrite(files, directory.log, Start.COMPLETE);

        assertThat(start(files, directory.log)).isEqualTo(Start.COMPLETE);
        assertThat(files.powerLost().stat(DirectoryLayout.LOG_REWRITTEN)).isNull();
        assertThat(start(files.powerLost(), directory.log)).isEqualTo(Start.COMPLETE);
    }

    @Case("S60/crash")
    @Test
    void overlapIsDamageUnlessARepairHasLeftIt() throws IOException {
        TestDirectory directory = overlapping(26);
        directory.files.remove(DirectoryLayout.LOG_REWRITTEN);
        assertThat(start(directory.files.killed(), directory.log)).isEqualTo(Start.DAMAGED);
    }

    /** A leader has replaced the end of the log, but that write has not reached the disk. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void rewriteOfALostSegmentDropsEntriesThatAreNoLongerDurable(int lost) throws IOException {
        TestDirectory directory = directory();
        List<Entry> kept = directory.log.subList(0, 35);
        directory.files.remove("log/" + directory.files.list("log").get(lost));
        directory.storage().checkFiles();

        assertThat(directory.storage().rewrite(TestRecords.tail(kept, 20), 30)).isOne();
        Entry next = TestRecords.entries(TestRecords.last(kept), 1, 1, 10).get(0);
        directory.storage().persist(TestRecords.write(List.of(next)));

        assertThat(directory.storage().checkFiles()).isEqualTo(FileCheck.INTACT);
        assertThat(TestDirectory.all(TestDirectory.open(directory.files.powerLost())))
                .isEqualTo(Stream.concat(kept.stream(), Stream.of(next)).toList());
    }

    /** The same, but the lost segment only had a read error, so that a start could use it. */
    @Case("S60/crash")
    @ParameterizedTest
    @CsvSource({"1, 20, true", "1, 20, false", "1, 3, false", "2, 20, false", "3, 20, false"})
    void readErrorBeforeATruncationNeverPreventsAStart(int lost, int inMemory, boolean hasPassed)
            throws IOException {
        TestDirectory directory = directory();
        CrashableFiles files = directory.files;
        List<Entry> kept = directory.log.subList(0, 35);
        files.rot("log/" + files.list("log").get(lost), 9000, true);
        assertThatThrownBy(() -> directory.log.forEach(e -> directory.storage().verify(e.index())))
                .isInstanceOf(StorageFailure.class);
        directory.storage().checkFiles();
        if (hasPassed) {
            readable(files);
        }
        crashAtEachWrite(
                files, left -> start(readable(left), directory.log, kept.size()), Start.COMPLETE);

        directory.storage().rewrite(TestRecords.tail(kept, inMemory), kept.size() + 1);

        assertThat(directory.storage().checkFiles().isUsable()).isTrue();
    }

    /** If it became the newest, the garbled segment would pass for the victim of a torn write. */
    @Case("S60/crash")
    @Test
    void damageBeforeATruncationNeverPassesForAShorterLog() throws IOException {
        TestDirectory directory = directory();
        CrashableFiles files = directory.files;
        List<String> names = files.list("log");
        int durable = (int) DirectoryLayout.firstIndexOfSegment(names.get(2)) - 2;
        String garbled = "log/" + names.get(1);
        files.rot(garbled, files.bytes(garbled).length - 4000, false);
        assertThatThrownBy(() -> directory.storage().read(durable, 1))
                .isInstanceOf(StorageFailure.class);
        directory.storage().checkFiles();
        crashAtEachWrite(files, left -> start(left, directory.log, durable), Start.DAMAGED);

        directory
                .storage()
                .rewrite(TestRecords.tail(directory.log.subList(0, durable), 30), durable);

        assertThat(start(files.powerLost(), directory.log, durable)).isEqualTo(Start.COMPLETE);
    }

    /** Returns a directory in which a new segment repeats the last eight entries of an old one. */
    private static TestDirectory overlapping(int snapshot) throws IOException {
        TestDirectory directory = new TestDirectory().append(75, 3000).idle();
        snapshot(directory, directory.log.get(snapshot - 1));
        directory.files.rot(directory.newest(), 9000, true);
        assertThatThrownBy(() -> directory.storage().verify(66)).isInstanceOf(StorageFailure.class);
        directory.storage().checkFiles();
        directory.storage().rewrite(TestRecords.tail(directory.log, 8), directory.log.size());
        readable(directory.files);
        assertThat(directory.files.list("log")).hasSize(5);
        return directory;
    }

    /** A read has returned wrong bytes, but a start could still use the snapshot's file. */
    @Case("S60/crash")
    @ParameterizedTest
    @ValueSource(ints = {26, 70})
    void oldSnapshotStaysUntilTheNewOneHasItsFinalName(int successor) throws IOException {
        TestDirectory directory = directory();
        CrashableFiles files = directory.files;
        directory.storage().compact(27);
        String name = files.list("snapshots").get(0);
        Snapshot stored =
                requireNonNull(TestDirectory.open(files.killed()).recovered().snapshot());
        files.rot("snapshots/" + name, 20, false);
        assertThatIOException().isThrownBy(() -> directory.storage().snapshots().verify(stored));
        files.rot("snapshots/" + name, 20, false);
        crashAtEachWrite(files, directory.log, Start.COMPLETE);

        snapshot(directory, directory.log.get(successor - 1));

        assertThat(files.list("snapshots")).hasSize(1);
        assertThat(files.list(DirectoryLayout.DAMAGED)).containsExactly(name);
    }

    private static void crashAtEachWrite(CrashableFiles files, List<Entry> log, Start least) {
        crashAtEachWrite(files, left -> start(left, log), least);
    }

    private static void crashAtEachWrite(
            CrashableFiles files, Function<CrashableFiles, Start> start, Start least) {
        Random random = new Random(1);
        files.faults().watch((operation, file) -> {
            assertThat(List.of(
                            files.killed(),
                            files.powerLost(),
                            files.powerLost(random),
                            files.powerLostAfter(0)))
                    .as("a crash after %s of %s", operation, file)
                    .allSatisfy(
                            left -> assertThat(start.apply(left)).isGreaterThanOrEqualTo(least));
            if (operation == Operation.RENAME && file.startsWith("log/")) {
                assertThat(start.apply(files.powerLostAfter(0)))
                        .isEqualTo(start.apply(files.killed()));
            }
        });
    }

    @Case("S60/crash")
    @Test
    void segmentsBeforeAGapStayForARecoveryUntilASnapshotCoversIt() throws IOException {
        TestDirectory directory = directory();
        Loss.LAST_SEGMENT.strike(directory.files);
        List<String> left = directory.files.list("log");
        directory.storage().checkFiles();
        directory.storage().rewrite(TestRecords.tail(directory.log, 3), directory.log.size());

        assertThat(directory.storage().checkFiles().verdict())
                .isEqualTo(FileCheck.Verdict.NEEDS_SNAPSHOT);
        assertThat(directory.files.list("log")).containsAll(left);
    }
}
