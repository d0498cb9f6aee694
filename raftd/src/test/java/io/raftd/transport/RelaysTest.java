package io.raftd.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Refused;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a node that relays to n1, which is a plain socket here. */
class RelaysTest {
    private final TestNode node = new TestNode(SampleMessages.N2, SampleMessages.CLUSTER, 0);
    private final ServerSocketChannel n1 = listen();
    private final String address = address(n1);

    RelaysTest() throws IOException {}

    private static ServerSocketChannel listen() throws IOException {
        return ServerSocketChannel.open()
                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    private static String address(ServerSocketChannel server) {
        return "127.0.0.1:" + server.socket().getLocalPort();
    }

    @BeforeEach
    void configure() {
        node.configure(
                Configuration.of(List.of(new Member(SampleMessages.N1, address), node.member())));
    }

    @AfterEach
    void close() throws IOException {
        n1.close();
        node.close();
    }

    private TestClient relayTo(String target) throws IOException {
        return new TestClient(node.address())
                .send(Hello.newBuilder().setPurpose(Hello.Purpose.RELAY).setRelayTo(target));
    }

    @Test
    void refusesAnAddressOutsideItsConfiguration() throws IOException {
        try (ServerSocketChannel stranger = listen();
                TestClient client = relayTo(address(stranger))) {
            assertThat(client.refused().getCode()).isEqualTo(ErrorCode.REFUSED.number());
            stranger.configureBlocking(false);
            assertThat(stranger.accept()).isNull();
        }
    }

    @Test
    void saysWhyItCannotConnect() throws IOException {
        n1.close();
        try (TestClient client = relayTo(address)) {
            Refused refused = client.refused();
            assertThat(refused.getCode()).isEqualTo(ErrorCode.UNREACHABLE.number());
            assertThat(refused.getMessage()).isEqualTo("Connection refused");
        }
    }

    @Test
    void limitsConnectionsAndFreesThemWhenTheClientLeaves() throws IOException {
        TestClient first = relayTo(address);
        try (SocketChannel far = n1.accept()) {
            assertThat(first.frame().kind()).isEqualTo(FrameKind.WELCOME);
            try (first;
                    TestClient second = relayTo(address)) {
                assertThat(second.refused().getCode()).isEqualTo(ErrorCode.BUSY.number());
            }
            assertThat(far.read(ByteBuffer.allocate(1))).isEqualTo(-1);
        }
        await().untilAsserted(() -> {
            try (TestClient third = relayTo(address)) {
                assertThat(third.frame().kind()).isEqualTo(FrameKind.WELCOME);
            }
        });
    }

    @Test
    void stopsReadingForAClientThatDoesNotReadAndLosesNothing() throws IOException {
        try (TestClient client = relayTo(address)) {
            long sent = 0;
            try (SocketChannel far = n1.accept();
                    Selector selector = Selector.open()) {
                assertThat(client.frame().kind()).isEqualTo(FrameKind.WELCOME);
                far.configureBlocking(false).register(selector, SelectionKey.OP_WRITE);
                ByteBuffer chunk = ByteBuffer.allocate(1 << 16);
                while (selector.select(key -> {}, 500) > 0) {
                    sent += far.write(chunk.clear());
                    assertThat(sent).as("bytes in the sockets and the relay").isLessThan(64 << 20);
                }
            }
            assertThat(client.countRest()).isEqualTo(sent);
        }
    }

    @Test
    void closesAnIdleConnectionForANewClient() throws IOException {
        try (TestClient idle = relayTo(address);
                SocketChannel far = n1.accept()) {
            assertThat(idle.frame().kind()).isEqualTo(FrameKind.WELCOME);
            far.write(ByteBuffer.allocate(1));
            await().untilAsserted(() -> {
                try (TestClient next = relayTo(address)) {
                    assertThat(next.frame().kind()).isEqualTo(FrameKind.WELCOME);
                }
            });
            assertThat(idle.countRest()).isEqualTo(1);
        }
    }
}
