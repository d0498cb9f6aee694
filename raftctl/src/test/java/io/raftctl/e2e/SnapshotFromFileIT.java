package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.client.ClusterClient;
import io.raftd.fixture.LiveNode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.testing.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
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

        long before = writtenBytes(leader);
        CompletableFuture<Ended> install = CompletableFuture.supplyAsync(
                () -> cluster.ctl("snapshot", "install", behind.id(), "--from", seed));
        await("the leader waits for the file")
                .atMost(Duration.ofSeconds(60))
                .until(() -> install.isDone()
                        || !cluster.status(behind.id()).get("transfer").isJsonNull());
        behind.start();
        assertThat(install.join().out())
                .as(install.join().err())
                .contains("has installed the snapshot");
        cluster.awaitAll("caught-up=" + behind.id());
        assertThat(writtenBytes(leader) - before).isLessThan(STATE / 20);
        assertThat(cluster.inside("snapshot", "install", behind.id(), "--from", seed)
                        .out())
                .isEqualTo("unchanged\n");

        LiveNode joiner = cluster.join("n4");
        assertThat(cluster.inside("snapshot", "install", "n4", "--from", seed, "--dry-run")
                        .out())
                .contains("sends it only the log after index");
        Ended kept = cluster.inside("snapshot", "install", "n4", "--from", seed);
        assertThat(kept.out()).as(kept.err()).contains("until it is added");
        joiner.kill();
        joiner.start();
        before = writtenBytes(leader);
        cluster.look("member", "add", "n4", joiner.address());
        cluster.awaitAll("caught-up=n4");
        assertThat(writtenBytes(leader) - before).isLessThan(STATE / 20);

        assertThat(cluster.inside("events", "--node", "n4").out())
                .contains("snapshot_uploaded", "snapshot_installed");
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

    /** Returns how many bytes the process has written to all its sockets and files. */
    private static long writtenBytes(LiveNode node) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + node.process().pid() + "/io")).stream()
                .filter(line -> line.startsWith("wchar: "))
                .mapToLong(line -> Long.parseLong(line.substring("wchar: ".length())))
                .sum();
    }
}
