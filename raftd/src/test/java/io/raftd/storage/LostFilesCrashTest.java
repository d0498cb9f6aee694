package io.raftd.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.acceptance.Case;
import io.raftd.node.port.FileCheck;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.sim.files.Operation;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.log.CoveredGap;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Crashes the repair of lost files at each of its writes. */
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
        Opened opened;
        try {
            opened = TestDirectory.open(files);
        } catch (StorageFailure refusal) {
            assertThat(refusal.kind()).isEqualTo(StorageFailure.Kind.CORRUPT);
            return Start.DAMAGED;
        }
        assertThat(opened.recovered().hardState()).isEqualTo(new HardState(1, TestRecords.N1));
        LogSummary found = opened.recovered().log();
        assertThat(opened.storage().read(found.firstIndex(), Integer.MAX_VALUE))
                .isEqualTo(log.subList((int) found.firstIndex() - 1, (int) found.lastIndex()));
        return found.lastIndex() == log.size() ? Start.COMPLETE : Start.SHORTER;
    }

    @Case("S60/crash")
    @ParameterizedTest
    @EnumSource
    void noStepMakesAStartWorseAndTheLastMakesItComplete(Loss loss) throws IOException {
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

    private static void crashAtEachWrite(CrashableFiles files, List<Entry> log, Start least) {
        Random random = new Random(1);
        files.faults().watch((operation, file) -> {
            assertThat(List.of(
                            files.killed(),
                            files.powerLost(),
                            files.powerLost(random),
                            files.powerLostAfter(0)))
                    .as("a crash after %s of %s", operation, file)
                    .allSatisfy(left -> assertThat(start(left, log)).isGreaterThanOrEqualTo(least));
            if (operation == Operation.RENAME && file.startsWith("log/")) {
                assertThat(start(files.powerLostAfter(0), log))
                        .isEqualTo(start(files.killed(), log));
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
