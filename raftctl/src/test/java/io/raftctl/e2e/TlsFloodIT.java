package io.raftctl.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.fixture.LiveNode;
import io.raftd.protocol.Endpoint;
import io.raftd.tls.TlsCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens 2,000 unfinished TLS handshakes at the leader, and checks that the cluster keeps working.
 */
@Tag("gate")
class TlsFloodIT {
    private static final int CONNECTIONS = 2000;

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void leaderKeepsLeadingAndServesNewClients(@TempDir Path directory) throws IOException {
        SecuredCluster cluster = SecuredCluster.start(daemons, directory);
        LiveNode leader = daemons.get(cluster.awaitLeader());
        long term = cluster.status().get("term").getAsLong();
        ByteBuffer hello = ByteBuffer.allocate(1 << 15);
        requireNonNull(cluster.reach(ProcessCluster.BOUND).tls())
                .newClientEngine("127.0.0.1", TlsCredentials.ALPN)
                .wrap(ByteBuffer.allocate(0), hello);
        // Most connections go silent before, during or after their first message. Every fifth
        // connection instead keeps sending that message, one byte at a time.
        int[] lengths = {0, 1, hello.position() / 2, hello.position()};

        try (BackgroundWriter load = new BackgroundWriter(cluster);
                ByteTrickler trickler =
                        new ByteTrickler(Arrays.copyOf(hello.array(), hello.position()))) {
            for (int i = 1; i <= CONNECTIONS; i++) {
                Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(),
                        Endpoint.parse(leader.address()).port());
                sockets.add(socket);
                if (i % 5 == 1) {
                    trickler.add(socket);
                } else {
                    socket.getOutputStream().write(hello.array(), 0, lengths[i % lengths.length]);
                }
                if (i % 1000 == 0) {
                    cluster.look("kv", "put", "during", "flood", "--timeout", "30s");
                    load.awaitMore(20);
                }
            }
            await().atMost(ProcessCluster.BOUND).until(trickler::isCutOff);
            load.check();
        }
        for (Socket socket : sockets.subList(CONNECTIONS - lengths.length, CONNECTIONS)) {
            socket.setSoTimeout(30_000);
            assertThat(socket.getInputStream().readAllBytes())
                    .asString(StandardCharsets.ISO_8859_1)
                    .as("a plain answer would mean that the node does not use TLS")
                    .doesNotContain("no HELLO");
        }
        assertThat(cluster.status().get("term").getAsLong()).isEqualTo(term);
        assertThat(leader.stderr()).doesNotContain("\tat ");
    }
}
