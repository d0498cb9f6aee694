package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.fixture.LiveCluster;
import io.raftd.fixture.LiveNode;
import io.raftd.protocol.ErrorCode;
import io.raftd.testing.FreePorts;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A copy of a member, or one that is restored from a backup, runs beside the living cluster. */
@Tag("gate")
class CopyIT {
    @RegisterExtension
    final OperatedCluster original = new OperatedCluster();

    @RegisterExtension
    final OperatedCluster staging = new OperatedCluster();

    @BeforeEach
    void start() {
        original.bootstrap(3);
        original.awaitHealthy();
        original.succeed("kv", "put", "a", "old");
        original.awaitAll("caught-up=n1");
        original.get("n1").stop();
    }

    @Test
    void doctorMakesACopyAClusterOfItsOwn() throws IOException {
        LiveNode copy = staging.add("n1");
        assertThat(Subprocess.of("cp")
                        .with(
                                "-aT",
                                original.get("n1").data().toString(),
                                copy.data().toString())
                        .run()
                        .exit())
                .isZero();
        original.get("n1").start();
        Path endpoints = staging.directory().resolve("endpoints.toml");
        String metrics = "127.0.0.1:" + FreePorts.one();
        copy.setExtraOptions(
                List.of("--endpoints-file=" + endpoints, "--metrics-listen=" + metrics));
        copy.start();
        await().atMost(ProcessCluster.BOUND)
                .untilAsserted(() ->
                        assertThat(endpoints).content().contains("[\"" + copy.address() + "\"]"));
        assertThat(Subprocess.of("curl", "-s", "http://" + metrics + "/readyz").succeed())
                .contains("this node is running on a copied data directory");
        assertThat(staging.ctl("kv", "put", "a", "stray").exit())
                .isEqualTo(ErrorCode.MISMATCH.exit());

        List<String> advised = staging.ctl("doctor")
                .err()
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("raftctl "))
                .toList();
        copy.stop();
        Map<String, String> values = Map.of(
                "DIR",
                        Files.move(copy.data(), staging.directory().resolve("copied"))
                                .toString(),
                "NEW", copy.data().toString(),
                "HOST:PORT", copy.address(),
                "copy.snap", staging.directory().resolve("copy.snap").toString());
        assertThat(advised).hasSize(2);
        for (String command : advised) {
            staging.succeed(Stream.of((command + " --yes").split(" ", -1))
                    .skip(1)
                    .map(word -> values.getOrDefault(word, word))
                    .toArray(String[]::new));
        }
        copy.start();
        staging.awaitHealthy();

        assertThat(staging.succeed("kv", "get", "a").out()).startsWith("old");
        staging.succeed("kv", "put", "a", "staged");
        original.awaitHealthy();
        assertThat(original.succeed("kv", "get", "a").out()).startsWith("old");
    }

    @Test
    void copyOfAStoppedMemberLeadsNoClientToTheOriginalUntilItIsRecorded() {
        LiveNode copy = original.move("n1", 4);
        copy.start();
        String at = copy.address();

        assertThat(original.ctl("-e", at, "kv", "put", "a", "stray", "--timeout", "2s")
                        .err())
                .contains("member update n1 " + at);
        assertThat(original.ctl("-e", at, "member", "remove", "n1", "--yes", "--timeout", "2s")
                        .exit())
                .isNotZero();
        String members = "http://" + at + "/v3/cluster/member/list";
        assertThat(Subprocess.of("curl", "-s", members, "-d", "{}").succeed())
                .doesNotContain(original.get("n2").address());
        assertThat(original.ctl("-e", at, "doctor").out()).contains("member update n1 " + at);

        original.succeed("-e", at, "member", "update", "n1", at);
        assertThat(original.succeed("-e", at, "kv", "get", "a").out()).startsWith("old");
    }

    @Test
    void restoredMemberServesOnlyOnceTheOldClusterHasNoLeader() throws IOException {
        LiveNode n1 = original.get("n1");
        String backup = original.directory().resolve("backup.snap").toString();
        original.succeed("snapshot", "save", backup, "--timeout", "60s");
        LiveCluster.delete(n1.data());
        original.succeed(
                "snapshot",
                "restore",
                backup,
                "--data-dir=" + n1.data(),
                "--id=n1",
                "--listen=" + n1.address(),
                "--yes");
        n1.start();
        await().atMost(ProcessCluster.BOUND)
                .until(() -> n1.stderr().contains("clients are refused"));
        assertThat(original.ctl("-e", n1.address(), "kv", "put", "a", "stray").err())
                .contains("to rejoin", "to keep the restored data");
        assertThat(original.ctl("doctor").out())
                .contains("next: to rejoin")
                .doesNotContain("start raftd on that host");

        original.nodes().forEach(id -> original.get(id).stop());
        original.get("n2").start();
        n1.start();
        await().atMost(ProcessCluster.BOUND)
                .until(() -> original.get("n2").stderr().contains("another disk"));
        original.succeed("-e", n1.address(), "kv", "put", "a", "new");
    }
}
