package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import io.raftd.fixture.LiveNode;
import io.raftd.protocol.Endpoint;
import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Looks at real nodes with {@code member show}, {@code member messages} and {@code settings}. */
class FromAfarIT {
    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster();

    @TempDir
    Path temp;

    @Test
    void nodeWithOtherTimersIsNamedWhenItJoinsAndAfterwards() {
        cluster.bootstrap(
                1,
                node -> node.setExtraOptions(List.of("--heartbeat=3s", "--election-timeout=9s")));
        cluster.awaitLeader();
        String address = cluster.join("n2").address();
        String conflict = "n2 has an --election-timeout of 1s, too short for the --heartbeat of 3s";

        assertThat(cluster.inside("member", "add", "n2", address, "--dry-run").err())
                .contains("Warning: " + conflict, "is 3s on n1, 100ms on n2");
        assertThat(cluster.look("member", "add", "n2", address, "--learner").get("warnings"))
                .asString()
                .contains(conflict);

        Ended health = cluster.inside("health");
        assertThat(health.exit()).isEqualTo(5);
        assertThat(health.out()).contains(conflict);
        assertThat(cluster.inside("member", "show", "n2").out()).contains("not a voter", conflict);
        assertThat(cluster.inside("member", "settings").out())
                .startsWith("These settings differ, but should")
                .containsPattern("heartbeat +3s \\(flag\\) +100ms \\(default\\)");
    }

    @Test
    void allThreeVerbsWorkWithoutAQuorum() throws IOException {
        Path config = Files.writeString(temp.resolve("all.toml"), "leader-priority = 10\n");
        cluster.bootstrap(3, node -> node.setExtraOptions(List.of("--config=" + config)));
        cluster.awaitHealthy();
        cluster.get("n2").kill();
        cluster.get("n3").kill();
        Files.writeString(config, "leader-priority = 20\nhistory = \"1h\"\n");
        cluster.get("n1").signal("HUP");

        await().atMost(ProcessCluster.BOUND)
                .untilAsserted(() -> assertThat(cluster.inside("member", "messages", "--level=warn")
                                .out())
                        .contains("no connection to n3", "history changed"));
        Ended settings = cluster.inside("member", "settings");
        assertThat(settings.out())
                .containsPattern("leader-priority +file +20")
                .containsPattern("history +default +10m");
        assertThat(settings.err()).contains("the settings of n2 are missing: connection refused");
        JsonObject own = cluster.look("member", "show", "n1");
        assertThat(own.getAsJsonObject("process").get("heapBytes").getAsLong()).isPositive();
        assertThat(own.get("connectionProblems")).asString().contains("n2", "n3");
        assertThat(cluster.succeed("member", "show", "n3").out())
                .containsPattern("Cause +connection refused");
    }

    @Test
    void followerSeesDebugMessagesAndGoesOnAfterARestart() throws IOException {
        cluster.bootstrap(1);
        cluster.awaitLeader();
        LiveNode node = cluster.get("n1");
        Path out = temp.resolve("out");
        Process follower = Subprocess.of(Launchers.ROOT + "/raftctl/bin/raftctl")
                .with("member", "messages", "n1", "--follow", "--level=debug")
                .env(cluster.environment())
                .appendOutput(out)
                .errors(temp.resolve("err"))
                .start();
        try {
            awaitLines(out, "ready, listening", 1);
            Endpoint address = Endpoint.parse(node.address());
            try (Socket reset = new Socket(address.host(), address.port())) {
                reset.setSoLinger(true, 0);
            }
            awaitLines(out, "DEBUG RejectHandler: connection from", 1);
            assertThat(node.stderr()).doesNotContain("DEBUG");
            node.kill();
            node.start();
            awaitLines(out, "ready, listening", 2);
            assertThat(temp.resolve("err")).content().contains("n1 has restarted");
        } finally {
            Subprocess.kill(follower);
        }
    }

    private static void awaitLines(Path file, String text, int count) {
        await().atMost(ProcessCluster.BOUND)
                .untilAsserted(() -> assertThat(Files.readAllLines(file))
                        .filteredOn(line -> line.contains(text))
                        .hasSize(count));
    }
}
