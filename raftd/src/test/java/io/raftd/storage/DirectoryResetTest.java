package io.raftd.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.ReplicaId;
import io.raftd.sim.files.Crash;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.offline.DirectoryReset;
import io.raftd.storage.offline.RestoredCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Crashes a recovery at each of its writes, and then the run that repeats it. */
class DirectoryResetTest {
    private static final String OLD = "old-1234";
    private static final UUID FRESH = new UUID(0xAAAA, 0xBBBB);

    private final TestDirectory survivor = new TestDirectory()
            .append(4, 10_000)
            .append(4, 10_000)
            .append(1, 10)
            .idle();
    private Map<String, byte[]> before = Map.of();
    private boolean chosen;

    private void recover(CrashableFiles files) throws IOException {
        DirectoryReset reset = new DirectoryReset(files, OLD);
        if (reset.isUnfinished() || !reset.hasMoved()) {
            reset.begin();
            if (chosen) {
                new RestoredCluster(
                                new ReplicaId("n1", new UUID(9, 9)),
                                "127.0.0.1:7009",
                                FRESH,
                                TestRecords.CLUSTER,
                                PeerSnapshot.point(TestRecords.last(survivor.log)))
                        .write(files, ChecksumMachine.of(survivor.log).view(), TestRecords.ids(3));
            }
            reset.finish();
        }
    }

    private boolean crashes(CrashableFiles files, int write) throws IOException {
        files.faults().crashAt(write);
        try {
            recover(files);
            return false;
        } catch (Crash crash) {
            return true;
        }
    }

    @ParameterizedTest
    @CsvSource({"true, none", "true, log", "false, none", "false, archive"})
    void crashLosesNoFileAndLeavesNoPartialNode(boolean founds, String mounted) throws IOException {
        chosen = founds;
        survivor.files.put("archive/1.installed", new byte[3]);
        survivor.files.put(DirectoryLayout.RIGHTS_REVISION, new byte[] {'7'});
        CrashableFiles stopped = survivor.files.powerLost();
        before = stopped.image();
        stopped.put("rescue.plan", new byte[1]);
        stopped.mount(mounted);
        Random random = new Random(1);
        int write = 1;
        CrashableFiles files = stopped.killed();
        for (; crashes(files, write); files = stopped.killed(), write++) {
            for (CrashableFiles image :
                    List.of(files.killed(), files.powerLost(), files.powerLost(random))) {
                checkStart(image.killed());
                crashes(image, 1 + random.nextInt(20));
                CrashableFiles again = image.powerLost(random);
                checkStart(again.killed());
                recover(again);
                checkRecovered(again.powerLost());
            }
        }
        checkRecovered(files.powerLost());
        assertThat(write).isGreaterThan(20);
    }

    private void checkStart(CrashableFiles files) throws IOException {
        DirectoryReset reset = new DirectoryReset(files, OLD);
        if (reset.isUnfinished()) {
            assertThat(TestDirectory.refused(files)).hasMessageContaining("recover apply");
        } else if (reset.hasMoved()) {
            checkRecovered(files);
        } else {
            checkOldData(files, "");
        }
    }

    private void checkOldData(CrashableFiles files, String folder) {
        Map<String, byte[]> now = files.image();
        before.forEach((name, bytes) -> assertThat(Arrays.equals(now.get(folder + name), bytes))
                .as(name)
                .isTrue());
    }

    private void checkRecovered(CrashableFiles files) {
        checkOldData(files, OLD + "/");
        assertThat(files.image().keySet())
                .contains("rescue.plan")
                .doesNotContain(DirectoryLayout.RIGHTS_REVISION, "archive/1.installed");
        DataDirectory.Opened opened = TestDirectory.open(files);
        assertThat(opened.notes()).isEmpty();
        assertThat(opened.recovered().cluster()).isEqualTo(chosen ? FRESH : null);
        assertThat(opened.restore(new ChecksumMachine()))
                .isEqualTo(ChecksumMachine.of(chosen ? survivor.log : List.of()));
    }

    @Test
    void directoryWithOldDataMayHaveOtherFiles(@TempDir Path directory) throws IOException {
        Files.createFile(directory.resolve("plan"));
        Path old = Files.createDirectory(directory.resolve(OLD));
        assertThat(DirectoryLayout.foreign(directory)).containsExactly("plan");
        Files.createFile(old.resolve(Identity.FILE));
        assertThat(DirectoryLayout.foreign(directory)).isEmpty();
    }
}
