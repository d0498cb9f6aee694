package io.raftctl.e2e;

import static io.raftctl.e2e.ProcessCluster.BOUND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftctl.monitoring.Scrape;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.DoublePredicate;
import java.util.stream.Stream;

/** Three real daemons that serve metrics and health over HTTP and accept injected faults. */
final class MonitoredCluster {
    static final List<String> IDS = SecuredCluster.IDS;
    static final ByteString LARGE_KEY = ByteString.copyFromUtf8("large");

    private final OperatedCluster daemons;
    private final List<Integer> ports = FreePorts.consecutive(IDS.size());

    MonitoredCluster(OperatedCluster daemons) {
        this.daemons = daemons;
    }

    /** Starts the daemons and makes n1 the leader. In an option, {@code %s} is the node's id. */
    void start(ProcessCluster access, String... options) {
        daemons.bootstrap(
                IDS.size(),
                daemon -> daemon.setExtraOptions(Stream.concat(
                                Stream.of(
                                        "--enable-fault-injection",
                                        "--metrics-listen=" + address(daemon.id())),
                                Stream.of(options).map(option -> option.replace("%s", daemon.id())))
                        .toList()));
        awaitReady();
        access.look("leader", "transfer", "n1", "--yes");
        awaitReady();
    }

    String address(String id) {
        return "127.0.0.1:" + ports.get(IDS.indexOf(id));
    }

    void awaitReady() {
        IDS.forEach(id -> awaitReadiness(id, "200 ok"));
    }

    void awaitReadiness(String id, String start) {
        await().atMost(BOUND).untilAsserted(() -> assertThat(get(id, "/readyz")).startsWith(start));
    }

    /** Returns the status code and the body, separated by a space. */
    String get(String id, String path) throws IOException {
        return get(id, path, BOUND);
    }

    String get(String id, String path, Duration timeout) throws IOException {
        var http = (HttpURLConnection)
                URI.create("http://" + address(id) + path).toURL().openConnection();
        http.setReadTimeout((int) timeout.toMillis());
        int code = http.getResponseCode();
        try (InputStream body = code == 200 ? http.getInputStream() : http.getErrorStream()) {
            return code + " " + new String(body.readAllBytes(), UTF_8);
        }
    }

    /** Scrapes a node. The result is empty if the node is down. */
    Scrape scrape(String id) throws IOException {
        try {
            String answer = get(id, "/metrics");
            assertThat(answer).startsWith("200 ");
            return new Scrape(answer.substring("200 ".length()));
        } catch (ConnectException down) {
            return new Scrape("");
        }
    }

    void awaitValue(String id, String series, DoublePredicate expected) {
        await(series)
                .atMost(BOUND)
                .untilAsserted(() -> assertThat(scrape(id).value(series)).matches(expected::test));
    }

    /** Overwrites one key with values of almost 1 MiB. */
    void writeMegabytes(int count) {
        ByteString value = ByteString.copyFrom(new byte[1_000_000]);
        try (ClusterClient client = daemons.client(BOUND)) {
            for (int i = 0; i < count; i++) {
                assertThat(client.put(LARGE_KEY, value)).matches(Outcome::ok);
            }
        }
    }
}
