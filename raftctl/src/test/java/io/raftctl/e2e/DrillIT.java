package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftd.testing.Ended;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code raftctl drill split-brain}, a scripted failure scenario, on real processes. Then
 * injects faults into the same cluster with {@code raftctl playground}.
 */
class DrillIT {
    @TempDir
    private Path temp;

    private Ended run(String... words) {
        String dir = temp.resolve("drill").toString();
        return Launchers.raftctl(
                Map.of(),
                Stream.concat(Stream.of(words), Stream.of("--dir", dir)).toList());
    }

    /** Returns each node's injected faults, as {@code playground status} reports them. */
    private List<JsonElement> faults() {
        String status = run("playground", "status", "-o", "json").out();
        return JsonParser.parseString(status)
                .getAsJsonObject()
                .getAsJsonArray("nodes")
                .asList()
                .stream()
                .map(node -> node.getAsJsonObject().get("faults"))
                .toList();
    }

    private static String cutOff(String peer) {
        return "{\"peer\":\"" + peer + "\",\"dropSent\":true,\"dropReceived\":true,\"delayMs\":0}";
    }

    @Test
    void failedDrillDoesNotDeleteAnExistingDirectory() throws IOException {
        Path dir = Files.createDirectory(temp.resolve("drill"));
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(run("drill", "leader-loss", "--base-port", "" + taken.getLocalPort())
                            .exit())
                    .isEqualTo(6);
        }
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void splitBrainDrillPassesAndKeptClusterAcceptsFaults() {
        try {
            Ended drill = run("drill", "split-brain", "--keep", "-o", "jsonl");
            assertThat(drill.exit()).as("%s", drill).isZero();
            List<JsonObject> steps = drill.out()
                    .lines()
                    .map(line -> JsonParser.parseString(line).getAsJsonObject())
                    .toList();
            assertThat(steps).hasSize(9).allMatch(step -> step.get("holds").getAsBoolean());
            Ended cut = run("playground", "partition", "n1,n2", "n3,n4,n5");
            assertThat(cut.out())
                    .as("%s", cut)
                    .isEqualTo("The network is partitioned: n1,n2 | n3,n4,n5\n");
            assertThat(run("playground", "slow", "n5", "--disk", "5ms").out())
                    .isEqualTo("n5 is slow now: 5 ms more per fsync\n");
            assertThat(faults().get(4))
                    .hasToString("{\"diskDelayMs\":5,\"links\":[" + cutOff("n1") + ","
                            + cutOff("n2") + "]}");
            assertThat(run("playground", "heal").out()).isEqualTo("Removed all injected faults\n");
            assertThat(faults())
                    .containsOnly(JsonParser.parseString("{\"diskDelayMs\":0,\"links\":[]}"));
        } finally {
            assertThat(run("playground", "destroy", "--yes").exit()).isZero();
        }
    }
}
