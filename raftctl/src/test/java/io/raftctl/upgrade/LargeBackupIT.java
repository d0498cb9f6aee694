package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.NumberedKeys;
import io.raftctl.e2e.OperatedCluster;
import io.raftctl.e2e.SmallHeap;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Looks into a backup from each release that is eight times the size of the heap. */
@Tag("upgrade")
class LargeBackupIT {
    private static final int HEAP_MIB = TestRun.scaled(32);
    private static final int SMALL_KEYS = TestRun.scaled(25_000);
    private static final int LARGE_KEYS = TestRun.scaled(275);

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void readsWhatTheReleaseOfALevelWrote(int level) throws IOException, InterruptedException {
        daemons.bootstrap(1, node -> {
            node.use(Release.ofLevel(level).checkout());
            node.setVariable("RAFTD_JAVA_OPTS", "-Xmx4g");
        });
        int expiring = level == 1 ? 0 : 1;
        if (expiring > 0) {
            // This also starts the history, which these releases keep in their snapshots.
            daemons.look("kv", "put", "expiring", "1", "--ttl", "24h");
        }
        new NumberedKeys(daemons, "small/", 16).write(SMALL_KEYS);
        new NumberedKeys(daemons, "large/", 1_000_000).write(LARGE_KEYS);
        daemons.look("snapshot", "save", temp + "/a", "--timeout", "10m");
        assertThat(Files.size(temp.resolve("a"))).isGreaterThan((8L * HEAP_MIB) << 20);
        daemons.look("kv", "put", "added", "1");
        daemons.look("kv", "put", "large/7", "changed");
        daemons.look("kv", "del", "small/7");
        daemons.look("snapshot", "save", temp + "/b", "--timeout", "10m");

        SmallHeap raftctl = new SmallHeap(daemons, temp, HEAP_MIB);
        int keys = SMALL_KEYS + LARGE_KEYS;
        assertThat(raftctl.run("kv scan --snapshot a --no-headers").lines())
                .isEqualTo(keys + expiring);
        assertThat(raftctl.run("kv export --snapshot a").lines()).isEqualTo(keys);
        String counts = "1 added, 1 changed, 1 deleted, " + (keys + expiring - 2) + " unchanged";
        assertThat(raftctl.run("snapshot diff a b").err()).contains(counts);
        if (level == 1) {
            assertThat(daemons.inside("snapshot", "diff", temp + "/a").exit()).isEqualTo(6);
        } else {
            assertThat(raftctl.run("snapshot diff a").err()).contains(counts);
        }
    }
}
