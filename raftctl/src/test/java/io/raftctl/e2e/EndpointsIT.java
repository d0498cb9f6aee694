package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.testing.Ended;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how raftctl uses its endpoints on a real cluster. Commands must work when given the address
 * of just one node, whichever node that is. A dead endpoint must not delay a command.
 */
class EndpointsIT {
    private static OperatedCluster cluster;

    @BeforeAll
    static void startCluster(@TempDir Path directory) {
        cluster = OperatedCluster.ofThree(directory);
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @Test
    void commandsWorkThroughAnySingleNode() {
        for (String node : List.of("n1", "n2", "n3")) {
            String address = cluster.get(node).address();
            for (String verb : List.of(
                    "status",
                    "health",
                    "wait leader",
                    "member list",
                    "member can-stop n1",
                    "leader show",
                    "kv put k " + node,
                    "kv incr count",
                    "kv cas k --expect " + node + " x",
                    "kv scan",
                    "log show",
                    "log stats",
                    "log verify")) {
                // Use the real launcher for n1 only. Running in this JVM is faster.
                Ended ended = node.equals("n1") ? at(address, verb) : inside(address, verb);
                assertThat(ended.exit()).as("%s at %s: %s", verb, node, ended).isZero();
            }
            assertThat(at(address, "kv get k").out()).isEqualTo("x\n");
        }
        assertThat(at(cluster.get("n1").address(), "kv get count").out()).isEqualTo("3\n");
    }

    @Test
    void deadFirstEndpointIsNotWaitedFor() throws IOException {
        try (SilentPort dead = new SilentPort()) {

            Ended ended = at(
                    dead.address() + "," + cluster.get("n2").address(),
                    "kv put a 1 --dial-timeout 1h --timeout 1h");

            assertThat(ended.exit()).as("%s", ended).isZero();
        }
    }

    @Test
    void ipv6AddressIsUnreachableWithoutIpv6() {
        Ended ended = Launchers.raftctl(
                Map.of("RAFTCTL_JAVA_OPTS", "-Djava.net.preferIPv4Stack=true"),
                List.of("kv", "get", "k", "-e", "[::1]:7001", "--timeout", "1s"));
        assertThat(ended.exit()).as("%s", ended).isEqualTo(3);
        assertThat(ended.err()).contains("[::1]:7001", "this machine does not support IPv6");
    }

    /** A port on which connection attempts hang, because its accept queue is full. */
    private static final class SilentPort implements AutoCloseable {
        private final ServerSocket server =
                new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        private final List<SocketChannel> queued = new ArrayList<>();

        SilentPort() throws IOException {
            for (int i = 0; i < 8; i++) {
                SocketChannel dial = SocketChannel.open();
                dial.configureBlocking(false);
                dial.connect(server.getLocalSocketAddress());
                queued.add(dial);
            }
        }

        String address() {
            return "127.0.0.1:" + server.getLocalPort();
        }

        @Override
        public void close() throws IOException {
            for (SocketChannel dial : queued) {
                dial.close();
            }
            server.close();
        }
    }

    private static Ended at(String endpoints, String verb) {
        return Launchers.raftctl(Map.of("RAFTCTL_ENDPOINTS", endpoints), List.of(verb.split(" ")));
    }

    private static Ended inside(String endpoints, String verb) {
        return Launchers.inside(Map.of("RAFTCTL_ENDPOINTS", endpoints), List.of(verb.split(" ")));
    }
}
