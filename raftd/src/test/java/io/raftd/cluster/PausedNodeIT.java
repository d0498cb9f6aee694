package io.raftd.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.fixture.EtcdTestClient;
import io.raftd.fixture.LiveCluster;
import io.raftd.fixture.LiveNode;
import io.raftd.protocol.Endpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node that stood still must not blame its clients for that time. */
class PausedNodeIT {
    /** Longer than the 5 s that a new connection may be silent. */
    private static final int PAUSE_MS = 6000;

    private static final String METHOD = "POST ";
    private static final String REST =
            "/v3/maintenance/status HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}";

    @RegisterExtension
    private final LiveCluster cluster = new LiveCluster(null);

    @Test
    void newConnectionsOutliveThePauseButNotTheirOwnSilence() throws Exception {
        cluster.bootstrap(1);
        LiveNode node = cluster.get("n1");
        Endpoint endpoint = Endpoint.parse(node.address());
        askForStatus(endpoint);
        try (Socket unknown = connect(endpoint, "");
                Socket http = connect(endpoint, METHOD);
                Socket silent = connect(endpoint, "");
                Socket unfinished = connect(endpoint, METHOD)) {
            // The node accepts connections in order, so it has those four once it answers.
            askForStatus(endpoint);
            node.pause();
            silent.setSoTimeout(PAUSE_MS);
            assertThatThrownBy(() -> silent.getInputStream().read())
                    .isInstanceOf(SocketTimeoutException.class);
            node.resume();
            askForStatus(endpoint);

            assertThat(firstLine(unknown, METHOD + REST)).isEqualTo("HTTP/1.1 200 OK");
            assertThat(firstLine(http, REST)).isEqualTo("HTTP/1.1 200 OK");
            assertThat(firstLine(unfinished, "")).isNull();
            assertThat(new String(silent.getInputStream().readAllBytes(), US_ASCII))
                    .contains("no HELLO received within 5000 ms");
        }
    }

    private static void askForStatus(Endpoint endpoint) throws Exception {
        try (EtcdTestClient client = EtcdTestClient.connect(endpoint)) {
            client.status();
        }
    }

    private static Socket connect(Endpoint endpoint, String start) throws IOException {
        Socket socket = new Socket(endpoint.host(), endpoint.port());
        socket.setSoTimeout((int) EtcdTestClient.BOUND.toMillis());
        socket.getOutputStream().write(start.getBytes(US_ASCII));
        return socket;
    }

    private static String firstLine(Socket socket, String request) throws IOException {
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))
                .readLine();
    }
}
