package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.TxnOp;
import io.raftd.client.api.TxnRequest;
import io.raftd.fixture.LiveCluster;
import io.raftd.fixture.LiveNode;
import io.raftd.storage.file.DirectoryLayout;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deletes and cuts the files of real nodes under load. */
class LostFilesIT {
    private static final String ALL_FILES = "log/.*[.]log|snapshots/.*[.]snap|hardstate";
    private static final Duration BOUND = Duration.ofSeconds(60);

    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster("--segment-size=4MiB");

    /** What a clean-up job or logrotate does to a file. */
    enum Act {
        DELETE,
        EMPTY,
        HALVE,
        ROTATE;

        /** Returns false if the node has removed the file first. */
        boolean on(Path file) throws IOException {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                switch (this) {
                    case DELETE -> Files.delete(file);
                    case EMPTY -> channel.truncate(0);
                    case HALVE -> channel.truncate(channel.size() / 2);
                    case ROTATE ->
                        Files.move(file, Path.of(file + ".1"), StandardCopyOption.REPLACE_EXISTING);
                }
                return true;
            } catch (NoSuchFileException removed) {
                return false;
            }
        }
    }

    @BeforeEach
    void start() {
        cluster.bootstrap(3);
        cluster.awaitHealthy();
    }

    /** Writes more log and more history than a node keeps in memory. */
    private void fill() {
        try (RaftdClient client = RaftdClient.connect(cluster.reach(BOUND))) {
            for (int i = 0; i < 24; i++) {
                client.txn(TxnRequest.of(TxnOp.put("filler", "x".repeat(256 << 10))));
            }
        }
    }

    private void strike(List<String> ids, String pattern, Act act) throws IOException {
        for (String id : ids) {
            Path data = cluster.get(id).data();
            int struck = 0;
            for (String directory : List.of("", "log/", "snapshots/")) {
                for (String name : DirectoryLayout.names(data.resolve(directory))) {
                    if ((directory + name).matches(pattern)
                            && act.on(data.resolve(directory + name))) {
                        struck++;
                    }
                }
            }
            assertThat(struck).isPositive();
        }
    }

    /** Returns that many nodes, the leader first. */
    private List<String> victims(int count) {
        String leader = cluster.awaitLeader();
        return Stream.concat(Stream.of(leader), cluster.othersThan(leader).stream())
                .limit(count)
                .toList();
    }

    private void loseAndRestart(int count, String pattern, Act act, boolean stopAtOnce)
            throws IOException {
        try (BackgroundWriter writer = new BackgroundWriter(cluster)) {
            cluster.look("snapshot", "take", "--all");
            fill();
            List<String> victims = victims(count);
            long warnings = warnings(victims.get(0));
            writer.awaitMore(20);
            strike(victims, pattern, act);
            if (!stopAtOnce) {
                await().atMost(BOUND).until(() -> warnings(victims.get(0)) > warnings);
            }
            writer.awaitMore(stopAtOnce ? 1 : 50);
            writer.stop();
            cluster.nodes().forEach(id -> cluster.get(id).signal("TERM"));
            cluster.nodes().forEach(id -> cluster.get(id).awaitEnd(0));
            cluster.launchAll();
            cluster.awaitReady();
            cluster.awaitHealthy();
            writer.check();
        }
    }

    private long warnings(String id) {
        return cluster.get(id)
                .stderr()
                .lines()
                .filter(line -> line.contains("rewriting its data"))
                .count();
    }

    @Test
    void cleanStopJustAfterAllNodesHaveLostAllFilesLosesNothing() throws IOException {
        loseAndRestart(3, ALL_FILES, Act.DELETE, true);
        assertThat(cluster.inside("events", "--type", "storage_fault", "-o", "jsonl")
                        .out())
                .contains(".log was deleted");
    }

    @Tag("gate")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void noAcknowledgedWriteIsLost(int nodes) throws IOException {
        int round = nodes;
        for (String pattern :
                List.of("log/.*[.]log", "snapshots/.*[.]snap", "hardstate", ALL_FILES)) {
            for (Act act : Act.values()) {
                loseAndRestart(nodes, pattern, act, round++ % 2 == 0);
            }
        }
    }

    @Tag("gate")
    @Test
    void historyWhoseFilesAreGoneCanBeCompacted() throws IOException {
        fill();
        for (String id : cluster.nodes()) {
            Files.move(
                    cluster.get(id).data().resolve("history"),
                    cluster.directory().resolve("history-" + id));
        }
        String revision = cluster.look("kv", "put", "k", "v").get("revision").getAsString();
        assertThat(cluster.succeed("kv", "compact", revision, "--yes").out())
                .contains("begins at revision " + revision);
    }

    private void stopWithoutDirectory(String id) {
        cluster.get(id).signal("TERM");
        cluster.get(id).awaitEnd(65);
        assertThat(cluster.get(id).stderr())
                .containsPattern("with an incomplete .*directory was deleted\n  next: .*\n$");
    }

    private void removeDirectories(List<String> ids) throws IOException {
        for (String id : ids) {
            LiveCluster.delete(
                    Files.move(cluster.get(id).data(), cluster.directory().resolve("gone")));
        }
        for (String id : ids) {
            await().atMost(BOUND)
                    .until(() -> cluster.inside("health")
                            .out()
                            .contains(id + " has its data only in memory:"
                                    + " the data directory was deleted"));
        }
    }

    @Tag("gate")
    @Test
    void leaderWithoutItsDirectoryCountsAsLostAndIsReplaced() throws IOException {
        try (BackgroundWriter writer = new BackgroundWriter(cluster)) {
            String lost = cluster.awaitLeader();
            removeDirectories(List.of(lost));
            writer.awaitMore(50);

            assertThat(cluster.ctl("health").out()).contains("can lose none");
            assertThat(cluster.ctl(
                                    "member",
                                    "can-stop",
                                    cluster.othersThan(lost).get(0))
                            .exit())
                    .isNotZero();
            assertThat(cluster.ctl("doctor").out()).contains("member replace " + lost + " " + lost);
            stopWithoutDirectory(lost);
            assertThat(cluster.get(lost).data()).doesNotExist();
            cluster.get(lost).start();
            cluster.succeed("member", "replace", lost, lost, "--yes");
            cluster.awaitHealthy();
            writer.check();
        }
    }

    @Test
    void doctorSavesTheDataWhenAllDirectoriesAreGone() throws IOException {
        try (BackgroundWriter writer = new BackgroundWriter(cluster)) {
            fill();
            writer.awaitMore(50);
            writer.stop();
            removeDirectories(cluster.nodes());

            assertThat(cluster.ctl("doctor")
                            .out()
                            .lines()
                            .filter(line -> line.contains("raftctl ")))
                    .first()
                    .asString()
                    .contains("snapshot save rescue.snap --stale");
            String backup = cluster.directory().resolve("rescue.snap").toString();
            cluster.succeed("snapshot", "save", backup, "--stale");
            for (String id : cluster.nodes()) {
                stopWithoutDirectory(id);
                assertThat(cluster.get(id).data()).doesNotExist();
            }
            LiveNode first = cluster.get("n1");
            cluster.succeed(
                    "snapshot",
                    "restore",
                    backup,
                    "--data-dir",
                    first.data().toString(),
                    "--id",
                    "n1",
                    "--listen",
                    first.address(),
                    "--yes");
            first.start();
            writer.check();
        }
    }
}
