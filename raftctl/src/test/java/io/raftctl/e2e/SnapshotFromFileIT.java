package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.client.ClusterClient;
import io.raftd.cluster.TestHost;
import io.raftd.cluster.Volume;
import io.raftd.fixture.LiveNode;
import io.raftd.kv.KeyValueStore;
import io.raftd.node.port.StateMachine;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.snapshot.SnapshotHeader;
import io.raftd.storage.snapshot.SnapshotReader;
import io.raftd.storage.snapshot.SnapshotWriter;
import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that real nodes catch up from a snapshot file, with little help from their leader. */
class SnapshotFromFileIT {
    private static final int VALUE = 512 << 10;
    private static final int KEYS = 48;
    private static final long STATE = (long) VALUE * KEYS;

    @RegisterExtension
    final OperatedCluster cluster =
            new OperatedCluster("--segment-size=1MiB", "--snapshot-log-size=64MiB");

    @Test
    void memberAndNewNodeCatchUpFromAFile() throws IOException {
        cluster.bootstrap(3);
        cluster.awaitHealthy();
        LiveNode leader = cluster.get(cluster.awaitLeader());
        LiveNode behind = cluster.get(cluster.othersThan(leader.id()).getLast());
        behind.kill();
        cluster.look("kv", "put", "expiring", "soon", "--ttl", "10m");
        String old = cluster.directory().resolve("old.snap").toString();
        cluster.look("snapshot", "save", old);
        new NumberedKeys(cluster, "large-", VALUE).write(KEYS);
        String seed = cluster.directory().resolve("seed.snap.gz").toString();
        cluster.look("snapshot", "save", seed);
        cluster.look("snapshot", "take", leader.id());
        cluster.look("kv", "put", "after", "the file");

        Ended tooOld = cluster.inside("snapshot", "install", behind.id(), "--from", old);
        assertThat(tooOld.exit()).as(tooOld.err()).isEqualTo(6);
        assertThat(tooOld.err()).contains("too old", "snapshot restore");

        CompletableFuture<Ended> install = installWhileDown(behind, seed);
        assertThat(install.join().out())
                .as(install.join().err())
                .contains("has installed the snapshot");
        cluster.awaitAll("caught-up=" + behind.id());
        assertThat(bytesFromPeers(behind)).isBetween(1L, STATE / 20);
        assertThat(cluster.inside("snapshot", "install", behind.id(), "--from", seed)
                        .out())
                .isEqualTo("unchanged\n");

        LiveNode joiner = cluster.join("n4");
        assertThat(cluster.inside("snapshot", "install", "n4", "--from", seed, "--dry-run")
                        .out())
                .contains("will then send only the log entries after index");
        Ended kept = cluster.inside("snapshot", "install", "n4", "--from", seed);
        assertThat(kept.out()).as(kept.err()).contains("will install it after joining");
        joiner.kill();
        joiner.start();
        cluster.look("member", "add", "n4", joiner.address());
        cluster.awaitAll("caught-up=n4");
        assertThat(bytesFromPeers(joiner)).isBetween(1L, STATE / 20);

        assertThat(cluster.inside("events", "--node", "n4").out())
                .contains("snapshot_uploaded", "snapshot_installed");
        awaitSameStates();
    }

    @Test
    void noFileCrossesARecoveryOrARestore() throws IOException {
        cluster.bootstrap(1);
        cluster.awaitHealthy();
        LiveNode n1 = cluster.get("n1");
        String earlier = putAndSave("earlier");
        String last = putAndSave("last");
        n1.stop();
        Path original = cluster.directory().resolve("original");
        Files.move(n1.data(), original);

        String data = n1.data().toString();
        cluster.succeed(
                "snapshot",
                "restore",
                last,
                "--data-dir",
                data,
                "--id",
                "n1",
                "--listen",
                n1.address(),
                "--yes");
        n1.start();
        LiveNode n2 = cluster.join("n2");
        cluster.succeed("member", "add", "n2", n2.address());
        String restored = putAndSave("restored");
        assertForeign("n2", earlier, last);

        n2.kill();
        n1.kill();
        OperatedCluster.delete(n2.data());
        Path survey = cluster.directory().resolve("survey");
        Files.writeString(
                survey, cluster.succeed("recover", "survey", "--data-dir", data).out());
        String plan = cluster.directory().resolve("plan").toString();
        cluster.succeed("recover", "plan", survey.toString(), "-o", plan);
        cluster.succeed("recover", "apply", plan, "--data-dir", data, "--yes");
        n1.start();
        cluster.awaitHealthy();
        String recovered = putAndSave("recovered");
        LiveNode waiting = cluster.join("n3");
        assertForeign("n3", earlier, last, restored);
        cluster.succeed("snapshot", "install", "n3", "--from", recovered);
        Path snapshots = waiting.data().resolve("snapshots");
        assertThat(snapshots).isDirectoryContaining("glob:**.part");

        n1.stop();
        OperatedCluster.delete(n1.data());
        Files.move(original, n1.data());
        n1.start();
        cluster.awaitHealthy();
        assertForeign("n1", restored, recovered);
        cluster.succeed("member", "add", "n3", waiting.address());
        assertThat(snapshots).isDirectoryNotContaining("glob:**.part");
        assertThat(cluster.inside("events", "--node", "n3").out())
                .doesNotContain("snapshot_installed");
    }

    @Test
    void newNodeDoesNotKeepAFileThatOutgrowsItsHeap() {
        cluster.bootstrap(1);
        cluster.awaitHealthy();
        new NumberedKeys(cluster, "large-", VALUE).write(3 * KEYS);
        String file = putAndSave("large");
        LiveNode small = cluster.add("n2", "--join", cluster.endpoints());
        small.setVariable("RAFTD_JAVA_OPTS", "-Xmx64m");
        small.start();
        assertThat(cluster.inside("snapshot", "install", "n2", "--from", file).err())
                .contains("the heap is too small", "\n  next: start the node with");
        assertThat(small.data().resolve("snapshots")).isEmptyDirectory();
    }

    @Test
    void fileLeavesTheReserveOfTheDiskFree() throws IOException {
        TestHost.needsMounts();
        cluster.bootstrap(1);
        cluster.awaitHealthy();
        new NumberedKeys(cluster, "large-", VALUE).write(KEYS);
        String file = putAndSave("large");
        try (Volume _ = Volume.tmpfs(cluster.directory("n2"), STATE * 5 / 4)) {
            LiveNode small = cluster.add("n2", "--join", cluster.endpoints());
            small.start();
            String error =
                    cluster.inside("snapshot", "install", "n2", "--from", file).err();
            small.kill();
            assertThat(error).contains("would use up the disk's reserved space");
        }
    }

    /** The leader cannot check a file's keys, so this is left to the comparison of digests. */
    @Test
    void doctorFindsTheFileOfANodeWhoseStateWasWrong() throws IOException {
        cluster.bootstrap(3);
        cluster.awaitHealthy();
        LiveNode behind = cluster.get(cluster.othersThan(cluster.awaitLeader()).getLast());
        behind.kill();
        String wrong = withoutLaterWrites(putAndSave("kept"), putAndSave("lost"));
        CompletableFuture<Ended> install = installWhileDown(behind, wrong);
        assertThat(install.join().out()).contains("has installed the snapshot");

        assertThat(cluster.inside("doctor").out())
                .contains("DIVERGED", "snapshot install " + behind.id() + " --force");
        cluster.succeed("snapshot", "install", behind.id(), "--force", "--yes");
        awaitSameStates();
    }

    /** Returns an intact file with the last entry of the second file, and the keys of the first. */
    private String withoutLaterWrites(String first, String second) throws IOException {
        Path wrong = cluster.directory().resolve("wrong.snap");
        try (InputStream keys = Files.newInputStream(Path.of(first));
                InputStream later = Files.newInputStream(Path.of(second));
                OutputStream out = Files.newOutputStream(wrong)) {
            SnapshotReader reader = new SnapshotReader(keys);
            StateMachine state = reader.load(new KeyValueStore());
            SnapshotHeader header = new SnapshotReader(later).header();
            SnapshotPoint end = header.point();
            for (long i = reader.header().point().index() + 1; i <= end.index(); i++) {
                Entry.Place place = new Entry.Place(i, end.term(), 0, end.clusterTimeMs(), 0);
                state.apply(Entry.encode(EntryType.NOOP, place, new byte[0]));
            }
            SnapshotWriter writer = new SnapshotWriter(out, header.cluster(), end);
            state.view().writeTo(writer);
            writer.end();
        }
        return wrong.toString();
    }

    private String putAndSave(String name) {
        cluster.look("kv", "put", name, "value");
        String file = cluster.directory().resolve(name + ".snap").toString();
        cluster.look("snapshot", "save", file);
        return file;
    }

    private void assertForeign(String id, String... files) {
        for (String file : files) {
            Ended refused = cluster.inside("snapshot", "install", id, "--from", file);
            assertThat(refused.exit()).as(refused.err()).isEqualTo(6);
            assertThat(refused.err()).contains("is from cluster", "snapshot restore");
        }
    }

    /** Starts the node once its leader waits for the file. */
    private CompletableFuture<Ended> installWhileDown(LiveNode node, String file) {
        CompletableFuture<Ended> install = CompletableFuture.supplyAsync(
                () -> cluster.ctl("snapshot", "install", node.id(), "--from", file));
        await("the leader waits for the file")
                .atMost(Duration.ofSeconds(60))
                .until(() -> install.isDone()
                        || !cluster.status(node.id()).get("transfer").isJsonNull());
        node.start();
        return install;
    }

    private void awaitSameStates() {
        await("all states are the same")
                .untilAsserted(() -> assertThat(
                                cluster.nodes().stream().map(this::digest).distinct())
                        .hasSize(1));
    }

    private long digest(String id) {
        try (ClusterClient client = cluster.client(Duration.ofSeconds(10))) {
            Request query = Request.newBuilder()
                    .setStatus(StatusQuery.getDefaultInstance())
                    .build();
            long digest = client.ask(id, query).response().getStatus().getAppliedDigest();
            assertThat(digest).isNotZero();
            return digest;
        }
    }

    /** Sums what has arrived on the node's open connections. Those of raftctl are closed. */
    private static long bytesFromPeers(LiveNode node) {
        return Pattern.compile("pid=" + node.process().pid() + ",.*bytes_received:(\\d+)")
                .matcher(Subprocess.of("ss", "-tinpO").succeed())
                .results()
                .mapToLong(socket -> Long.parseLong(socket.group(1)))
                .sum();
    }
}
