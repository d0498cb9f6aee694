package io.raftctl.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.storage.files.SampleLog;
import io.raftd.storage.DataDirectory;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code raftctl log repair} and {@code log rebuild} on a stopped node's directory. */
class RepairAndRebuildTest {
    private static final String FILE = "log/00000000000000000001.log";

    /** The offset of the first record, which follows the segment header. */
    private static final int FIRST_RECORD = 4096;

    @TempDir
    private Path dir;

    private Path data = Path.of("");
    private String endpoints = "127.0.0.1:" + FreePorts.one();

    @BeforeEach
    void stoppedNode() throws IOException {
        data = SampleLog.stoppedMember(dir.resolve("data"));
    }

    private Result run(String verb, String... options) {
        String[] words = new String[4 + options.length];
        System.arraycopy(new String[] {"log", verb, "--data-dir", data.toString()}, 0, words, 0, 4);
        System.arraycopy(options, 0, words, 4, options.length);
        return new Cli().with("RAFTCTL_ENDPOINTS", endpoints).run(words);
    }

    private void write(long offset, byte... bytes) throws IOException {
        try (FileChannel file = FileChannel.open(data.resolve(FILE), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(bytes), offset);
        }
    }

    private void damage() throws IOException {
        write(FIRST_RECORD + 60, (byte) 1, (byte) 2, (byte) 3, (byte) 4);
    }

    /** Simulates a torn write by adding a stray byte after the end of the fsynced data. */
    private long tear() throws IOException {
        byte[] bytes = Files.readAllBytes(data.resolve(FILE));
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        write(end + 8, (byte) 7);
        return end;
    }

    private List<Path> segments() throws IOException {
        try (var files = Files.list(data.resolve("log"))) {
            return files.toList();
        }
    }

    @Test
    void repairCutsATornEnd() throws IOException {
        tear();
        Result plan = run("repair", "--dry-run");
        assertThat(plan.exit()).isZero();
        assertThat(plan.out())
                .startsWith("Now    " + FILE + " has a torn write at offset ")
                .endsWith("After  the log ends at index 5\n");
        Result asked = run("repair");
        assertThat(asked.exit()).isEqualTo(2);
        assertThat(asked.err()).contains("add --yes");
        Result done = run("repair", "--yes", "-o", "json");
        assertThat(done.exit()).isZero();
        JsonObject json = done.json();
        assertThat(json.keySet())
                .containsExactly(
                        "schema",
                        "node",
                        "changed",
                        "dryRun",
                        "wouldChange",
                        "file",
                        "offset",
                        "firstLost");
        assertThat(json.get("changed").getAsBoolean()).isTrue();
        assertThat(json.get("firstLost").getAsLong()).isEqualTo(6);
        assertThat(Files.size(data.resolve(FILE))).isEqualTo(json.get("offset").getAsLong());
        assertThat(run("repair").out()).isEqualTo("unchanged\n");
        assertThat(new Cli().run("log", "verify", "--data-dir", data.toString()).out())
                .isEqualTo("The log of n1 is intact: index 1 to 5\n");
    }

    @Test
    void repairLeavesIntactLogUnchanged() {
        Result result = run("repair");
        assertThat(result.exit()).isZero();
        assertThat(result.out()).isEqualTo("unchanged\n");
        assertThat(run("repair", "-o", "json").json().get("changed").getAsBoolean())
                .isFalse();
    }

    @Test
    void repairDoesNotCutDamageOff() throws IOException {
        damage();
        Result result = run("repair", "--yes");
        assertThat(result.exit()).isEqualTo(9);
        assertThat(result.err())
                .contains(FILE + ", offset ", "raftctl log rebuild --data-dir " + data);
        Files.delete(data.resolve("hardstate"));
        assertThat(run("repair", "--yes").err()).contains("raftctl member replace");
    }

    @Test
    void rebuildDropsADamagedLog() throws IOException {
        damage();
        Result plan = run("rebuild", "--dry-run");
        assertThat(plan.exit()).isZero();
        assertThat(plan.out())
                .startsWith("Now    n1 is damaged")
                .contains(
                        "After  n1 fetches all entries from the leader\n",
                        FILE + " moves to damaged/");
        assertThat(segments()).hasSize(1);
        Result asked = run("rebuild");
        assertThat(asked.exit()).isEqualTo(2);
        assertThat(asked.err()).contains("Drop the log of n1 in " + data, "add --yes");
        assertThat(segments()).hasSize(1);
        Result done = run("rebuild", "--yes");
        assertThat(done.exit()).isZero();
        assertThat(done.out())
                .contains("Dropped the log of n1; the node can vote again", "next: start raftd");
        assertThat(segments()).isEmpty();
        assertThat(Files.readString(data.resolve("identity"))).contains(" rebuilding\n");
        Result again = run("rebuild");
        assertThat(again.exit()).isZero();
        assertThat(again.out()).isEqualTo("unchanged\n");
        assertThat(again.err()).startsWith("n1 is already being rebuilt");
        try (DataDirectory storage = SampleLog.open(data)) {
            assertThat(storage.stats()).isNotNull();
        }
        assertThat(segments()).hasSize(1);
    }

    @Test
    void rebuildPrintsJson() throws IOException {
        damage();
        JsonObject json = run("rebuild", "--yes", "-o", "json").json();
        assertThat(json.keySet())
                .containsExactly(
                        "schema",
                        "node",
                        "changed",
                        "dryRun",
                        "wouldChange",
                        "snapshotIndex",
                        "dropped",
                        "damage");
        assertThat(json.get("changed").getAsBoolean()).isTrue();
        assertThat(json.get("snapshotIndex").isJsonNull()).isTrue();
        assertThat(json.getAsJsonArray("damage")).hasSize(1);
        assertThat(run("rebuild", "-o", "json").json().get("changed").getAsBoolean())
                .isFalse();
    }

    @Test
    void rebuildRefusesIntactLog() {
        Result result = run("rebuild", "--yes");
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.err()).contains("nothing is damaged");
    }

    @Test
    void rebuildRefusesWithoutAQuorumOfOthers() throws IOException {
        data = SampleLog.stoppedNode(dir.resolve("alone"));
        write(FIRST_RECORD + 200, (byte) 1, (byte) 2, (byte) 3);
        Result result = run("rebuild", "--yes");
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.err()).contains("next: if the cluster has more voters");
        String ways = "raftctl recover survey --data-dir";
        assertThat(result.err()).contains("only voter", ways, "snapshot restore FILE");
        assertThat(run("repair", "--yes").err()).contains("only voter", ways);
        assertThat(segments()).hasSize(1);
    }

    @Test
    void rebuildRefusesWhileTheClusterHasNoLeader() throws IOException {
        damage();
        try (FakeCluster cluster = new FakeCluster(List.of("n2", "n3"))) {
            cluster.named(SampleLog.CLUSTER);
            endpoints = cluster.endpoints();
            cluster.leader("");
            Result result = run("rebuild", "--yes", "--timeout", "1s");
            assertThat(result.exit()).as("%s", result).isEqualTo(6);
            assertThat(result.err()).contains("no leader", "raftctl recover survey --data-dir");
            assertThat(segments()).hasSize(1);
            cluster.leader("n2");
            assertThat(run("rebuild", "--yes").exit()).isZero();
        }
    }

    @Test
    void rebuildRefusesWhenHardStateIsLost() throws IOException {
        damage();
        Files.delete(data.resolve("hardstate"));
        Result result = run("rebuild", "--yes");
        assertThat(result.exit()).isEqualTo(9);
        assertThat(result.err()).contains("hardstate", "raftctl member replace");
        assertThat(segments()).hasSize(1);
    }

    @Test
    void refusesDirectoryInUse() throws IOException {
        try (DataDirectory running = SampleLog.open(data)) {
            assertThat(running.stats()).isNotNull();
            for (String verb : List.of("repair", "rebuild")) {
                for (String option : List.of("--yes", "--dry-run")) {
                    Result result = run(verb, option);
                    assertThat(result.exit()).isEqualTo(6);
                    assertThat(result.err()).contains("uses " + data);
                }
            }
        }
    }

    @Test
    void badCommandLinesAreRefused() throws IOException {
        for (String verb : List.of("repair", "rebuild")) {
            assertThat(new Cli().run("log", verb).exit()).isEqualTo(2);
            assertThat(new Cli().run("log", verb, "--node", "n1").exit()).isEqualTo(2);
            assertThat(run(verb, "more").exit()).isEqualTo(2);
            assertThat(new Cli()
                            .run("log", verb, "--yes", "--data-dir", dir + "/none")
                            .exit())
                    .isEqualTo(7);
            Path empty = Files.createDirectories(dir.resolve("empty"));
            assertThat(new Cli()
                            .run("log", verb, "--yes", "--data-dir", empty.toString())
                            .exit())
                    .isEqualTo(7);
            assertThat(empty).isEmptyDirectory();
        }
    }
}
