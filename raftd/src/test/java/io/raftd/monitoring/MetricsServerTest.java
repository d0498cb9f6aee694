package io.raftd.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.fixture.DaemonProcess;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the responses of the metrics server. The tests use made-up node states, because a real node
 * is hard to keep in these states.
 */
class MetricsServerTest {
    private final int port;
    private final MonitoringPages pages = new MonitoringPages(Path.of("."), Thread::new);
    private final MetricsServer server;

    MetricsServerTest() throws IOException {
        port = FreePorts.one();
        server = new MetricsServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port), pages, Thread::new);
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void run(NodeSample sample) {
        pages.readWith(timeout -> CompletableFuture.completedFuture(ErrorCode.OK));
        pages.started(new NodeSampler(Runnable::run, () -> sample));
    }

    private Socket send(String text) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) DaemonProcess.SOON.toMillis());
        socket.getOutputStream().write(text.getBytes(UTF_8));
        return socket;
    }

    /** Returns the status code and the body. */
    private String ask(String request) throws IOException {
        try (Socket socket = send(request + " HTTP/1.0\r\n\r\n")) {
            return new String(socket.getInputStream().readAllBytes(), UTF_8)
                    .replaceFirst("(?s)HTTP/1.1 (\\d+ ).*?\r\n\r\n", "$1")
                    .strip();
        }
    }

    private List<String> health() throws IOException {
        return List.of(ask("GET /livez"), ask("GET /readyz"));
    }

    @Test
    void nodeIsLiveFromStartToStopAndReadyDespiteAlarms() throws IOException {
        assertThat(health()).containsExactly("200 starting", "503 starting");
        assertThat(ask("GET /metrics")).isEqualTo("503 starting");
        run(SampledNodes.follower(false));
        assertThat(health())
                .containsExactly("200 ok", "503 catching up: follower, term 4, lag 17, leader n2");
        run(SampledNodes.leader(
                Status.newBuilder().addAlarms("NO_SPACE").addAlarms("CERTIFICATE_EXPIRES")));
        assertThat(health()).containsExactly("200 ok", "200 ok");
        assertThat(ask("GET /metrics"))
                .contains(
                        "{code=\"alarm\"} 1",
                        "{code=\"certificate_expires\"} 1",
                        "{code=\"no_leader\"} 0");
        pages.stopping();
        assertThat(health()).containsExactly("200 ok", "503 stopping");
    }

    @Test
    void answersTheProbesOfEtcd() throws IOException {
        run(SampledNodes.leader(Status.newBuilder().addAlarms("NO_SPACE")));
        assertThat(ask("GET /health"))
                .isEqualTo("503 {\"health\":\"false\",\"reason\":\"ALARM NOSPACE\"}");
        assertThat(ask("GET /health?exclude=NOSPACE&serializable=false"))
                .isEqualTo("200 {\"health\":\"true\",\"reason\":\"\"}");
        assertThat(ask("GET /readyz/data_corruption")).startsWith("200 ");
        run(SampledNodes.leader(Status.newBuilder().addAlarms("DIVERGED")));
        assertThat(ask("GET /readyz/data_corruption")).startsWith("503 ");
        run(SampledNodes.learner());
        assertThat(ask("GET /readyz/non_learner")).startsWith("503 ");
        run(SampledNodes.follower(false));
        for (String path : List.of("/health", "/readyz/linearizable_read")) {
            assertThat(ask("GET " + path)).startsWith("503 ");
        }
        for (String path : List.of(
                "/health?serializable=true",
                "/readyz?exclude=linearizable_read",
                "/readyz/non_learner",
                "/livez/serializable_read")) {
            assertThat(ask("GET " + path)).startsWith("200 ");
        }
    }

    @Test
    void blockedLoopIsNotLiveAndGetsOnlyOneTask() throws IOException {
        List<Runnable> queued = new CopyOnWriteArrayList<>();
        NodeSampler sampler = new NodeSampler(queued::add, () -> SampledNodes.follower(true));
        pages.started(sampler);
        assertThat(sampler.sample(Duration.ZERO)).isNull();
        assertThat(ask("GET /livez")).isEqualTo("503 the event loop is blocked");
        assertThat(queued).hasSize(1);
    }

    @Test
    void servesNothingElse() throws IOException {
        for (String path : List.of("/", "/metrics/x", "/livezz")) {
            assertThat(ask("GET " + path))
                    .isEqualTo("404 not found; next: GET /metrics, /livez or /readyz");
        }
        assertThat(ask("POST /livez")).startsWith("405 ");
        assertThat(ask("HEAD /livez?verbose")).isEqualTo("200");
    }

    @Test
    void stalledClientDoesNotBlockAProbe() throws IOException {
        try (Socket stalled = send("GET /liv")) {
            assertThat(ask("GET /livez")).startsWith("200 ");
            stalled.getOutputStream().write("ez HTTP/1.0\r\n\r\n".getBytes(UTF_8));
            assertThat(stalled.getInputStream()).asString(UTF_8).contains(" 200 ");
        }
    }

    @Test
    void bucketsAreCumulativeAndIncludeTheirBounds() throws IOException {
        NodeSample sample = SampledNodes.follower(true);
        List.of(250_000_000L, 500_000_000L, 8_000_000_000L)
                .forEach(sample.totals().fsyncs()::record);
        run(sample);
        assertThat(ask("GET /metrics").replace("raftd_fsync_seconds_", "").lines())
                .contains(
                        "bucket{le=\"0.1\"} 0",
                        "bucket{le=\"0.25\"} 1",
                        "bucket{le=\"5\"} 2",
                        "bucket{le=\"+Inf\"} 3",
                        "sum 8.75")
                .noneMatch(line -> line.contains("raftd_can_lose"));
    }

    @Test
    void peerWhoseDiskIsReplacedAppearsOnce() throws IOException {
        Status.Builder status = Status.newBuilder().setLastIndex(10);
        status.addPeersBuilder().setNode("n2");
        status.addPeersBuilder().setNode("n2").setMatchIndex(7).setLastContactMs(50);
        status.addPeersBuilder().setNode("n3");
        run(SampledNodes.leader(status));
        assertThat(ask("GET /metrics").lines())
                .filteredOn(line -> line.startsWith("raftd_peer"))
                .containsExactlyInAnyOrder(
                        "raftd_peer_contact_seconds{peer=\"n2\"} 0.05",
                        "raftd_peer_contact_seconds{peer=\"n3\"} +Inf",
                        "raftd_peer_lag_entries{peer=\"n2\"} 3");
    }

    @Test
    void largestClusterWithEveryErrorFitsIn700Lines() throws IOException {
        Status.Builder status = Status.newBuilder();
        for (int peer = 2; peer <= 64; peer++) {
            status.addPeersBuilder().setNode("n" + peer);
        }
        NodeSample sample = SampledNodes.leader(status);
        String neverInAResponse = "USAGE|UNREACHABLE|DEGRADED|WAIT_TIMED_OUT|CORRUPT|DIVERGED|"
                + "PARTLY_DONE|INTERRUPTED|MISMATCH|REMOVED";
        for (ErrorCode code : ErrorCode.values()) {
            if (!code.name().matches(neverInAResponse)) {
                sample.totals()
                        .requests()
                        .values()
                        .forEach(meter ->
                                meter.record(Response.newBuilder().setCode(code.number()), 1));
            }
        }
        run(sample);
        assertThat(ask("GET /metrics").lines())
                .hasSizeLessThanOrEqualTo(700)
                .contains("raftd_requests_total{code=\"STATE_FULL\",type=\"put\"} 1");
    }

    @Test
    void healthNeedsAReadOnBothPortsAndDelaysNoOtherCheck() throws Exception {
        run(SampledNodes.follower(true));
        CompletableFuture<ErrorCode> read = new CompletableFuture<>();
        pages.readWith(timeout -> read);
        CompletableFuture<Page> health = pages.buildAsync("/health", List.of());
        assertThat(pages.buildAsync("/livez", List.of())
                        .get(20, TimeUnit.SECONDS)
                        .status())
                .isEqualTo(200);
        assertThat(ask("GET /health?serializable=true")).startsWith("200 ");
        read.complete(ErrorCode.NO_QUORUM);
        assertThat(ask("GET /health"))
                .contains("RANGE ERROR:")
                .isEqualTo("503 " + health.get().body().strip());
    }
}
