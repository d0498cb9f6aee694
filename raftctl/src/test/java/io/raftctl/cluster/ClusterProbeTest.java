package io.raftctl.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.Machine;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what {@link ClusterProbe} reports after it has polled all nodes. */
class ClusterProbeTest {
    @Test
    void silentNodeDoesNotSkewTheClockOffsetsOfOthers() throws IOException {
        try (FakeCluster cluster = new FakeCluster();
                ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            cluster.on(
                    Request.OpCase.STATUS,
                    (node, request, body) -> FakeNode.Answer.of(Response.newBuilder()
                            .setStatus(node.status()
                                    .setWallTimeMs(System.currentTimeMillis() + 60_000))));
            // Load the classes first, so that the measured round trips are short.
            assertThat(cluster.cli().run("status").err()).isEmpty();
            Duration timeout = Duration.ofSeconds(2);
            List<Endpoint> endpoints =
                    Endpoint.parseList(cluster.endpoints() + ",127.0.0.1:" + silent.getLocalPort());
            try (ClusterProbe probe = new ClusterProbe(
                    Machine.LOCAL,
                    new ClusterClient(new ClientOptions(endpoints, timeout, timeout)),
                    timeout)) {
                assertThat(probe.statuses(timeout))
                        .filteredOn(probeResult -> probeResult.status() != null)
                        .hasSize(3)
                        .allSatisfy(probeResult -> assertThat(
                                        requireNonNull(probeResult.clock()).ms())
                                .isBetween(59_400L, 60_600L));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void memberThatTheOthersHearIsAskedAgain(int number) throws IOException {
        try (FakeCluster cluster = new FakeCluster();
                ClusterProbe probe = new ClusterProbe(
                        Machine.LOCAL,
                        new ClusterClient(new ClientOptions(
                                Endpoint.parseList(cluster.endpoints()),
                                Duration.ofSeconds(30),
                                Duration.ofSeconds(1))),
                        Duration.ofSeconds(30))) {
            cluster.node(number).ignore(1);
            assertThat(Assessment.of(probe.view(Inquiry.STATUS)).reasons()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void silentLeaderIsUpOnlyIfItCommitsMeanwhile(int entriesPerAnswer) throws IOException {
        AtomicLong commit = new AtomicLong(100);
        try (FakeCluster cluster = new FakeCluster();
                ClusterProbe probe = new ClusterProbe(
                        Machine.LOCAL,
                        new ClusterClient(new ClientOptions(
                                Endpoint.parseList(cluster.endpoints()),
                                Duration.ofSeconds(30),
                                Duration.ofSeconds(1))),
                        Duration.ofSeconds(30))) {
            cluster.on(
                    Request.OpCase.STATUS,
                    (node, request, body) -> FakeNode.Answer.of(Response.newBuilder()
                            .setStatus(node.status()
                                    .setCommitIndex(commit.addAndGet(entriesPerAnswer)))));
            cluster.node(1).ignore(100);
            assertThat(Assessment.of(probe.view(Inquiry.STATUS)).reasons().toString())
                    .contains(
                            entriesPerAnswer == 0 ? "n1 is unreachable" : "n1 is up according to");
        }
    }
}
