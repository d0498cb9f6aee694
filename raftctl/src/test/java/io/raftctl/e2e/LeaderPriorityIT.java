package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Checks with real nodes that leadership follows {@code --leader-priority}. */
class LeaderPriorityIT {
    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster();

    @TempDir
    Path temp;

    @Test
    void aReloadedPriorityTakesLeadershipFromPriorityZero() throws IOException {
        Path config = Files.writeString(temp.resolve("n2.toml"), "leader-priority = 0\n");
        cluster.bootstrap(
                3,
                node -> node.setExtraOptions(
                        node.id().equals("n2")
                                ? List.of("--config", config.toString())
                                : List.of("--leader-priority", "0")));
        cluster.awaitHealthy();
        assertThat(cluster.inside("leader", "transfer", "n1").err()).doesNotContain("is temporary");
        assertThat(cluster.inside("member", "list").out()).doesNotContain("PRIORITY");

        Files.writeString(config, "leader-priority = 80\n");
        cluster.get("n2").signal("HUP");
        await().atMost(Duration.ofSeconds(60)).until(() -> cluster.awaitLeader().equals("n2"));

        assertThat(cluster.get("n2").stderr()).doesNotContain("restart raftd");
        assertThat(cluster.inside("member", "list").out())
                .containsPattern("(?m)^n1 .* 0\\nn2 .* 80\\nn3 .* 0$");
        assertThat(cluster.inside("elections", "history").out()).contains("handed over (priority)");
        assertThat(cluster.inside("leader", "transfer", "n3").err())
                .contains("temporary: n3 has priority 0 and will transfer leadership to n2");
    }
}
