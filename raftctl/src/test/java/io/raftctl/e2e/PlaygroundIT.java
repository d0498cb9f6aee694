package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftctl.cli.Cli;
import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how {@code raftctl playground} starts, stops and cleans up a playground, which is a local
 * cluster of real raftd processes.
 */
class PlaygroundIT {
    private static final Duration BOUND = Duration.ofSeconds(60);

    @TempDir
    private Path dir;

    @AfterEach
    void destroy() {
        assertThat(playground("destroy", "--yes").exit()).isZero();
    }

    private Ended playground(String... words) {
        return Launchers.raftctl(Map.of(), line(words));
    }

    private List<String> line(String... words) {
        List<String> line = new ArrayList<>(List.of("playground"));
        line.addAll(List.of(words));
        line.addAll(List.of("--dir", dir.resolve("p").toString()));
        return line;
    }

    /** Returns the state of each node. */
    private List<String> states() {
        return nodes().map(node -> node.get("state").getAsString()).toList();
    }

    private Stream<JsonObject> nodes() {
        String status = Launchers.inside(Map.of(), line("status", "-o", "json")).out();
        return JsonParser.parseString(status)
                .getAsJsonObject()
                .getAsJsonArray("nodes")
                .asList()
                .stream()
                .map(JsonElement::getAsJsonObject);
    }

    /** Starts a playground in the foreground and waits until it has a leader. */
    private Process foreground() throws IOException {
        Process process = Subprocess.of(
                        Launchers.ROOT.resolve("raftctl/bin/raftctl").toString(),
                        "playground",
                        "--base-port",
                        "auto",
                        "--dir",
                        dir.resolve("p").toString())
                .errors(dir.resolve("err"))
                .start();
        BufferedReader out = new BufferedReader(
                new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        assertThat(out.readLine()).isEqualTo("The cluster is ready");
        return process;
    }

    @Test
    @Tag("smoke")
    void tlsPlaygroundRequiresTheCertificateFromTheEnvCommand(@TempDir Path parent) {
        String dir = "--dir=" + parent.resolve("secured");
        try {
            var up = Launchers.raftctl(
                    Map.of(),
                    List.of(
                            "playground",
                            "--tls",
                            dir,
                            "--detach",
                            "--nodes=1",
                            "--base-port=auto"));
            assertThat(up.out()).as(up.err()).contains("status --tls ");
            var env = new Cli().run("playground", "env", dir, "-o", "json").json();
            Cli client = new Cli()
                    .with("RAFTCTL_ENDPOINTS", env.get("endpoints").getAsString())
                    .with("RAFTCTL_TLS", env.get("tls").getAsString());
            assertThat(client.stdin("kv put a 1\nkv get a\n").run("shell").out())
                    .endsWith("1\n");
            assertThat(client.run("kv", "get", "a", "--tls", "off").exit()).isEqualTo(8);
            assertThat(new Cli().run("playground", "heal", dir).exit()).isZero();
        } finally {
            new Cli().run("playground", "destroy", "--yes", dir);
        }
        assertThat(parent).isEmptyDirectory();
    }

    @Test
    void sigtermStopsNodesInOrderAndKeepsData() throws Exception {
        Process raftctl = foreground();
        assertThat(states()).containsExactly("running", "running", "running");
        raftctl.destroy();
        assertThat(Subprocess.exitCode(raftctl)).isEqualTo(143);
        assertThat(Files.readString(dir.resolve("err")))
                .endsWith("Stopped n1\nStopped n2\nStopped n3\n");
        assertThat(states()).containsExactly("stopped", "stopped", "stopped");
        assertThat(dir.resolve("p/n1/data/identity")).exists();
    }

    @Test
    void nodesExitWhenRaftctlIsKilled() throws Exception {
        Process raftctl = foreground();
        assertThat(playground("kill", "n2").exit()).isZero();
        assertThat(playground("start", "n2").exit()).isZero();
        raftctl.destroyForcibly();
        await().atMost(BOUND).until(this::states, List.of("stopped", "stopped", "stopped")::equals);
    }

    @Test
    void downAlsoStopsForegroundProcess() throws Exception {
        Process raftctl = foreground();
        assertThat(playground("down").out())
                .isEqualTo("n1, n2 and n3 are stopped; the data is kept\n");
        assertThat(Subprocess.exitCode(raftctl)).isZero();
        assertThat(playground("down").out()).isEqualTo("unchanged\n");
    }

    @Test
    @Tag("gate")
    void repeatedUpChangesNothingAndRejectsDifferentLayout() {
        assertThat(playground("up", "--detach", "--base-port", "auto").exit()).isZero();
        List<String> pids = nodes().map(node -> node.get("pid").getAsString()).toList();
        Ended again = playground("up", "--detach", "--base-port", "auto");
        assertThat(again.exit()).isZero();
        assertThat(again.out()).isEqualTo("unchanged\n");
        Ended other = playground("up", "--detach", "--base-port", "auto", "--nodes", "1");
        assertThat(other.exit()).isEqualTo(6);
        assertThat(other.err()).contains("has 3 nodes, not 1", "n1 is process " + pids.get(0));
        assertThat(nodes().map(node -> node.get("pid").getAsString()))
                .containsExactlyElementsOf(pids);
        assertThat(playground("pause", "n3").exit()).isZero();
        assertThat(states()).containsExactly("running", "running", "paused");
        assertThat(playground("kill", "n2").exit()).isZero();
        String n1 = nodes().findFirst().orElseThrow().get("address").getAsString();
        await().atMost(BOUND)
                .untilAsserted(() -> assertThat(new Cli()
                                .run("doctor", "-e", n1, "--timeout=2s")
                                .out())
                        .contains(
                                "next: raftctl " + String.join(" ", line("start", "n2")),
                                "raftctl " + String.join(" ", line("resume", "n3")))
                        .doesNotContain("start raftd"));
        assertThat(playground("start", "n2").exit()).isZero();
        assertThat(playground("resume", "n3").exit()).isZero();
        assertThat(states()).containsExactly("running", "running", "running");
    }

    @Test
    @Tag("gate")
    void verbsTakeSeveralNodesAndCheckAllOfThemFirst() {
        assertThat(playground("up", "--detach", "--base-port", "auto").exit()).isZero();
        assertThat(playground("kill", "n1", "n9").exit()).isEqualTo(7);
        assertThat(playground("kill", "n2", "n3").out()).isEqualTo("n2 and n3 are stopped now\n");
        assertThat(playground("pause", "n1", "n2").exit()).isEqualTo(6);
        assertThat(states()).containsExactly("running", "stopped", "stopped");

        Ended started = playground("start", "n1,n2,n3");
        assertThat(started.out()).isEqualTo("n2 and n3 are running now\n");
        assertThat(started.err()).isEqualTo("n1 is already running\n");
        assertThat(playground("pause", "n1", "n3").exit()).isZero();
        assertThat(states()).containsExactly("paused", "running", "paused");
        assertThat(playground("resume", "n1", "n3").exit()).isZero();
        assertThat(states()).containsOnly("running");
    }

    @Test
    @Tag("gate")
    void omittedOptionsComeFromExistingDirectory() {
        assertThat(playground("up", "--detach", "--base-port", "auto", "--nodes", "1")
                        .exit())
                .isZero();
        List<String> before =
                nodes().map(node -> node.get("address").getAsString()).toList();
        assertThat(playground("down").exit()).isZero();
        assertThat(playground("--detach").exit()).isZero();
        assertThat(nodes().map(node -> node.get("address").getAsString()))
                .containsExactlyElementsOf(before);
        assertThat(states()).containsExactly("running");
    }

    @Test
    void busyPortIsRefusedAndNothingStarts() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            Ended ended = playground("up", "--detach", "--nodes", "1", "--base-port", "" + port);
            assertThat(ended.exit()).isEqualTo(6);
            assertThat(ended.err())
                    .contains(
                            "port " + port, "process " + ProcessHandle.current().pid());
            assertThat(dir.resolve("p")).doesNotExist();
        }
    }

    @Test
    @Tag("gate")
    void protectedPlaygroundTakesTheOrdinaryLogin() {
        assertThat(playground("--detach", "--nodes=1", "--base-port=auto").exit())
                .isZero();
        Cli client = new Cli()
                .with(
                        "RAFTCTL_ENDPOINTS",
                        nodes().toList().get(0).get("address").getAsString());
        assertThat(client.stdin("user add root:top\nauth enable -y\n")
                        .run("shell")
                        .exit())
                .isZero();
        assertThat(playground("heal").exit()).isEqualTo(8);
        assertThat(playground("slow", "n1", "--disk=1ms", "--user=root:top").exit())
                .isZero();
        assertThat(playground("status").err()).contains("list the injected faults", "--user");
        assertThat(playground("status", "--user=root:top").out()).contains("disk +1ms");
        assertThat(playground("down").exit()).isZero();
        Ended again = playground("--detach", "--user=root:top");
        assertThat(again.exit()).as(again.err()).isZero();
    }
}
