package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.Ended;
import io.raftd.testing.OwnThread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Stops the zones of five real voters, and compares the outcome with what raftctl has said. */
@Tag("gate")
class ZonesIT {
    private static final Map<String, List<String>> ZONES =
            Map.of("a", List.of("n1", "n2"), "b", List.of("n3", "n4"), "c", List.of("n5"));

    @RegisterExtension
    final OperatedCluster cluster =
            new OperatedCluster("--enable-fault-injection", SecuredCluster.LONG_ELECTION_TIMEOUT);

    @TempDir
    Path temp;

    @Test
    void statusPredictsTheLossOfEachZone() throws IOException {
        Path config = Files.writeString(temp.resolve("n5.toml"), "zone = \"a\"\n");
        cluster.bootstrap(
                5,
                node -> node.setExtraOptions(
                        node.id().equals("n5")
                                ? List.of("--config", config.toString())
                                : List.of(
                                        "--zone",
                                        Objects.requireNonNull(ZONES.get("a")).contains(node.id())
                                                ? "a"
                                                : "b")));
        awaitZones("cannot lose a; can lose b");
        assertThat(cluster.inside("doctor").out()).contains("ZONE_HOLDS_QUORUM");
        Files.writeString(config, "zone = \"c\"\n");
        cluster.get("n5").signal("HUP");
        for (String zone : List.of("a", "b", "c")) {
            awaitZones("can lose any one of a, b and c");
            assertThat(writesWithout(zone, ProcessCluster.BOUND.toSeconds())).isTrue();
        }

        cluster.get("n5").kill();
        awaitZones("cannot lose a or b; the zone of n5 is unknown");
        assertThat(writesWithout("b", 5)).isFalse();
        cluster.get("n5").start();

        awaitZones("can lose any one of a, b and c");
        cluster.look("leader", "transfer", "n1");
        cluster.awaitHealthy();
        assertThat(cluster.inside("member", "demote", "n5", "--dry-run").out())
                .containsSubsequence(
                        "Now", "zones: can lose any one of", "After", "zones: cannot lose a or b");
        cluster.look("member", "demote", "n5", "--yes");
        cluster.awaitHealthy();
        assertThat(cluster.inside("member", "add", "n5", "--dry-run").out())
                .endsWith("zones: can lose any one of a, b and c\nn5 is promoted to voter\n");
        promotionStillNeedsTheOldVoters();
    }

    /** The slow disks of zone b keep the joint configuration from being committed. */
    private void promotionStillNeedsTheOldVoters() {
        cluster.delayFsyncs(10_000, Objects.requireNonNull(ZONES.get("b")));
        CompletableFuture<Ended> promotion =
                OwnThread.supply(() -> cluster.inside("member", "promote", "n5", "--force"));
        JsonObject joint = await().atMost(ProcessCluster.BOUND)
                .until(cluster::status, status -> status.get("joint").getAsBoolean());
        assertThat(joint.getAsJsonArray("zones").asList())
                .map(JsonElement::toString)
                .contains("{\"name\":\"b\",\"voters\":[\"n3\",\"n4\"],\"canLose\":false}");
        assertThat(writesWithout("b", 5)).isFalse();
        promotion.join();
        awaitZones("can lose any one of a, b and c");
    }

    private void awaitZones(String summary) {
        await().atMost(ProcessCluster.BOUND)
                .untilAsserted(() -> assertThat(cluster.inside("status").out())
                        .contains("\nzones: " + summary + "\n"));
    }

    private boolean writesWithout(String zone, long timeoutSeconds) {
        List<LiveNode> nodes =
                ZONES.getOrDefault(zone, List.of()).stream().map(cluster::get).toList();
        nodes.forEach(LiveNode::kill);
        Ended put = cluster.inside("kv", "put", "k", zone, "--timeout", timeoutSeconds + "s");
        nodes.forEach(LiveNode::start);
        return put.exit() == 0;
    }
}
