package io.raftctl.lab.playground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Faults;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the commands that inject faults into a playground (a local cluster): {@code partition},
 * {@code slow} and {@code heal}. Fake nodes answer the requests. An idle shell process is started
 * for each fake node, so that the playground sees the node as running.
 */
@Tag("slow")
class FaultInjectorTest {
    @TempDir
    private Path dir;

    private final FakeCluster cluster = new FakeCluster();
    private final Map<String, Faults> faults = new ConcurrentHashMap<>();
    private final List<Process> processes = new ArrayList<>();

    @BeforeEach
    void start() throws IOException {
        String ports = Stream.of(cluster.endpoints().split(",", -1))
                .map(endpoint -> endpoint.substring(endpoint.indexOf(':') + 1))
                .reduce((a, b) -> a + "," + b)
                .orElseThrow();
        Files.writeString(dir.resolve("playground.properties"), "format=1\nports=" + ports + "\n");
        for (LocalNode node : Playground.in(dir).nodes()) {
            processes.add(Subprocess.of(
                            "sh",
                            "-c",
                            "while :; do sleep 0.05; done",
                            "sh",
                            "--data",
                            node.dataDir().toString())
                    .start());
        }
        await().until(() -> Playground.in(dir).nodes().stream()
                .allMatch(node -> node.state() == LocalNode.State.RUNNING));
    }

    @AfterEach
    void stop() {
        processes.forEach(Subprocess::kill);
        cluster.close();
    }

    /** Enables fault injection on the fake nodes. */
    private void enableFaults() {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status()
                                .setFaults(faults.getOrDefault(
                                        node.id(), Faults.getDefaultInstance())))));
        cluster.on(OpCase.INJECT_FAULTS, (node, request, body) -> put(node, request));
    }

    private Answer put(FakeNode node, Request request) {
        faults.put(node.id(), request.getInjectFaults().getFaults());
        return Answer.of(Response.newBuilder());
    }

    private Result run(String... words) {
        return new Cli()
                .with("RAFTCTL_TIMEOUT", "2s")
                .run(Stream.of(
                                Stream.of("playground"),
                                Stream.of(words),
                                Stream.of("--dir", dir.toString()))
                        .flatMap(each -> each)
                        .toArray(String[]::new));
    }

    private List<Faults.Link> links(String node) {
        return faults.getOrDefault(node, Faults.getDefaultInstance()).getLinksList();
    }

    @Test
    void injectsShowsAndHealsFaults() {
        enableFaults();
        assertThat(run("partition", "n2").out())
                .isEqualTo("The network is partitioned: n2 | n1,n3\n");
        assertThat(links("n1")).extracting(Faults.Link::getNode).containsExactly("n2");
        assertThat(links("n2")).extracting(Faults.Link::getNode).containsExactly("n1", "n3");
        assertThat(run("partition", "n1,n3", "n2").out()).isEqualTo("unchanged\n");
        assertThat(run("slow", "n2", "--disk", "50ms", "--link", "20ms").out())
                .isEqualTo("n2 is slow now: 20 ms more per message and 50 ms more per fsync\n");
        assertThat(run("status", "--no-headers").out().lines().map(l -> l.replaceAll(" +", " ")))
                .anyMatch(l -> l.endsWith("running cut off from n1,n3; links +20ms; disk +50ms"))
                .anyMatch(l -> l.startsWith("n3") && l.endsWith("running cut off from n2"))
                .hasSize(3);
        assertThat(run("heal").out()).isEqualTo("Removed all injected faults\n");
        assertThat(run("status").out()).contains("FAULTS", "none").doesNotContain("cut off");
        assertThat(faults.values()).containsOnly(Faults.getDefaultInstance());
    }

    @Test
    void explainsHowToEnableFaultInjection() {
        Result result = run("partition", "n1");
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.err())
                .isEqualTo("raftctl: n1 was started without --enable-fault-injection\n"
                        + "  next: raftctl playground down --dir " + dir
                        + "\n        raftctl playground up --detach --dir " + dir + "\n");
        assertThat(run("status").out()).doesNotContain("FAULTS");
    }

    @Test
    void reportsPartlyAppliedPartition() {
        enableFaults();
        cluster.on(
                OpCase.INJECT_FAULTS,
                (node, request, body) -> node.id().equals("n3")
                        ? Answer.failed(ErrorCode.FAILED, "it will not")
                        : put(node, request));
        Result result = run("partition", "n1");
        assertThat(result.exit()).isEqualTo(11);
        assertThat(result.err()).isEqualTo("""
                raftctl: the injected faults were updated on n1 and n2, but not on n3
                  n3: it will not
                  next: run this command again
                """);
    }

    @Test
    void warnsAboutStoppedNode() {
        enableFaults();
        processes.get(2).destroyForcibly().onExit().join();
        Result result = run("partition", "n1");
        assertThat(result.exit()).isZero();
        assertThat(result.err())
                .isEqualTo("n3 is stopped, and will not apply the partition when it starts\n");
        assertThat(faults).containsOnlyKeys("n1", "n2");
    }
}
