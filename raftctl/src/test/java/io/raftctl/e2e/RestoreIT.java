package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.raftd.client.ClusterClient;
import io.raftd.testing.Ended;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code raftctl snapshot restore} on a running cluster. Every node must return to the saved
 * state and keep it across restarts.
 */
class RestoreIT {
    /** Enough keys that the restore needs several batches. */
    private static final int KEYS = 600;

    /** Enough writes that every node computes a new state digest. */
    private static final int MORE = 300;

    private static final String VALUE = "x".repeat(1000);

    @TempDir
    Path temp;

    private static void put(OperatedCluster cluster, String prefix, int count, String value) {
        try (ClusterClient client = cluster.client(OperatedCluster.BOUND)) {
            for (int i = 0; i < count; i++) {
                assertThat(client.put(
                                        ByteString.copyFromUtf8(prefix + i),
                                        ByteString.copyFromUtf8(value))
                                .ok())
                        .isTrue();
            }
        }
    }

    private static List<JsonObject> scan(OperatedCluster cluster) {
        return cluster.succeed("kv", "scan", "-o", "jsonl")
                .out()
                .lines()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .toList();
    }

    private static Map<String, String> values(List<JsonObject> items) {
        Map<String, String> values = new TreeMap<>();
        items.forEach(item ->
                values.put(item.get("key").getAsString(), item.get("value").getAsString()));
        return values;
    }

    /**
     * Waits until all nodes report the same state digest, computed at the same log entry. That
     * entry must come after {@code index}.
     */
    private static void awaitEqual(OperatedCluster cluster, long index) {
        await().atMost(OperatedCluster.BOUND).until(() -> {
            Set<List<String>> digests = new HashSet<>();
            long least = Long.MAX_VALUE;
            for (JsonElement node : cluster.status().getAsJsonArray("nodes")) {
                JsonObject n = node.getAsJsonObject();
                if (n.get("digestIndex").isJsonNull()) {
                    return false;
                }
                least = Math.min(least, n.get("digestIndex").getAsLong());
                digests.add(List.of(
                        n.get("digestIndex").toString(), n.get("stateDigest").toString()));
            }
            return digests.size() == 1 && least > index;
        });
    }

    @Test
    void restoresSavedStateOnEveryNode() throws IOException {
        try (OperatedCluster cluster = OperatedCluster.ofThree(temp.resolve("cluster"))) {
            put(cluster, "key-", KEYS, VALUE);
            Map<String, String> saved = values(scan(cluster));
            String file = temp.resolve("backup.snap").toString();
            cluster.succeed("snapshot", "save", file);
            put(cluster, "key-", 100, "changed");
            put(cluster, "another-", 50, "new");
            cluster.succeed("kv", "del", "key-200");
            List<JsonObject> changed = scan(cluster);
            assertThat(values(changed)).isNotEqualTo(saved).hasSize(KEYS + 49);

            JsonObject plan = cluster.json("snapshot", "restore", file, "--dry-run");
            assertThat(plan.get("keysBefore").getAsLong()).isEqualTo(KEYS + 49);
            long before = plan.get("revisionBefore").getAsLong();
            assertThat(cluster.ctl("snapshot", "restore", file).exit()).isEqualTo(2);
            assertThat(values(scan(cluster))).isEqualTo(values(changed));

            JsonObject done = cluster.json("snapshot", "restore", file, "--yes");
            assertThat(done.get("sourceClusterId")).isEqualTo(done.get("clusterId"));
            long revision = done.get("revision").getAsLong();
            assertThat(revision).isEqualTo(before + 1);
            assertRestored(cluster, saved, revision);

            long index = cluster.status().get("commitIndex").getAsLong();
            put(cluster, "later-", MORE, "1");
            awaitEqual(cluster, index);
            restart(cluster, index);
            damage(cluster, file);
        }
    }

    private static void assertRestored(
            OperatedCluster cluster, Map<String, String> saved, long revision) {
        List<JsonObject> items = scan(cluster);
        assertThat(values(items)).isEqualTo(saved);
        assertThat(items).allSatisfy(item -> {
            assertThat(item.get("createRevision").getAsLong()).isEqualTo(revision);
            assertThat(item.get("modRevision").getAsLong()).isEqualTo(revision);
            assertThat(item.get("version").getAsLong()).isEqualTo(1);
        });
        assertThat(cluster.ctl("kv", "cas", "key-1", "--expect-revision", "1", "x")
                        .exit())
                .isEqualTo(7);
    }

    /**
     * Restarts n2 from its log and n3 from a snapshot. Both must end up with the same state as n1.
     */
    private static void restart(OperatedCluster cluster, long index) {
        Map<String, String> all = values(scan(cluster));
        cluster.get("n2").kill();
        cluster.get("n2").start();
        cluster.awaitHealthy();
        cluster.succeed("snapshot", "take", "--node", "n3");
        cluster.get("n3").kill();
        cluster.get("n3").start();
        cluster.awaitHealthy();
        put(cluster, "later-", MORE, "2");
        awaitEqual(cluster, index + MORE);
        all.replaceAll((key, value) -> key.startsWith("later-") ? "2" : value);
        for (String id : List.of("n1", "n2", "n3")) {
            cluster.succeed("leader", "transfer", id);
            assertThat(values(scan(cluster))).isEqualTo(all);
        }
    }

    private static void damage(OperatedCluster cluster, String file) throws IOException {
        try (RandomAccessFile damaged = new RandomAccessFile(file, "rw")) {
            damaged.seek(5000);
            damaged.write('!');
        }
        long revision = scan(cluster).get(0).get("revision").getAsLong();
        Ended ended = cluster.ctl("snapshot", "restore", file, "--yes");
        assertThat(ended.exit()).isEqualTo(9);
        assertThat(scan(cluster).get(0).get("revision").getAsLong()).isEqualTo(revision);
    }
}
