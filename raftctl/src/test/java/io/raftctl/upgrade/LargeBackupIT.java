package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.Launchers;
import io.raftctl.e2e.OperatedCluster;
import io.raftctl.e2e.SmallHeap;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Looks into a backup from each release that is eight times the size of the heap. */
@Tag("upgrade")
class LargeBackupIT {
    private static final Path SAMPLES =
            Launchers.ROOT.resolve("raftd/src/test/resources/released/large");
    private static final int HEAP_MIB = 32;
    private static final int KEYS = 25_275;

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @TempDir
    Path temp;

    /** The script {@code make-large} beside the samples says what they hold. */
    @ParameterizedTest
    @CsvSource({"dac5d5c, 0", "62c5fe66, 1", "824688b5, 1", "3f53c8e8, 1", "cffb3ccb, 1"})
    void readsAndRestoresWhatTheReleaseWrote(String release, int expiring)
            throws IOException, InterruptedException {
        try (FileSystem zip = FileSystems.newFileSystem(SAMPLES.resolve(release + ".zip"))) {
            Files.copy(zip.getPath("backup"), temp.resolve("a"));
        }
        daemons.bootstrap(1, node -> node.setVariable("RAFTD_JAVA_OPTS", "-Xmx4g"));
        daemons.awaitHealthy();
        daemons.look("snapshot", "restore", temp + "/a", "--yes", "--timeout", "10m");
        assertThat(Files.size(temp.resolve("a"))).isGreaterThan((8L * HEAP_MIB) << 20);
        daemons.look("kv", "put", "added", "1");
        daemons.look("kv", "put", "large/7", "changed");
        daemons.look("kv", "del", "small/7");
        daemons.look("snapshot", "save", temp + "/b", "--timeout", "10m");

        SmallHeap raftctl = new SmallHeap(daemons, temp, HEAP_MIB);
        int keys = KEYS + expiring;
        assertThat(raftctl.run("kv scan --snapshot a --no-headers").lines()).isEqualTo(keys);
        assertThat(raftctl.run("kv export --snapshot a").lines()).isEqualTo(keys);
        String counts = "1 added, 1 changed, 1 deleted, " + (keys - 2) + " unchanged";
        assertThat(raftctl.run("snapshot diff a b").err()).contains(counts);
        assertThat(raftctl.run("snapshot diff a").err()).contains(counts);
    }
}
