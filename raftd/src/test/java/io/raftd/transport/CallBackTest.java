package io.raftd.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.protocol.FrameKind;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Hello;
import io.raftd.raft.model.Member;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a node cuts its reconnect backoff short when the unreachable peer connects to the
 * node.
 */
class CallBackTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    /** After this many consecutive failures, the backoff is longer than {@link #SOON}. */
    private static final int MANY = 12;

    private final List<AutoCloseable> open = new ArrayList<>();
    private final ServerSocket port = opened(new ServerSocket(0, 50, loopback()));
    private final AtomicInteger attempts = new AtomicInteger();

    /** The node under test. Its backoff grows to one minute. */
    private final TestNode n1 =
            opened(new TestNode(SampleMessages.N1, SampleMessages.CLUSTER, 0, 60_000));

    CallBackTest() throws IOException {}

    private static InetAddress loopback() {
        return InetAddress.getLoopbackAddress();
    }

    private <T extends AutoCloseable> T opened(T closeable) {
        open.add(0, closeable);
        return closeable;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable c : open) {
            c.close();
        }
    }

    /** Accepts and immediately closes every connection to the peer's port. */
    private void closeEachConnection() {
        Thread thread = new Thread(() -> {
            while (!port.isClosed()) {
                try {
                    port.accept().close();
                    attempts.incrementAndGet();
                } catch (IOException closed) {
                    return;
                }
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    /** Connects to n1 as the peer and completes the handshake. */
    private void connectAsPeer() throws IOException {
        TestClient peer = opened(new TestClient(n1.address()))
                .send(Hello.newBuilder()
                        .setPurpose(Hello.Purpose.PEER)
                        .setCluster(Uuids.bytes(SampleMessages.CLUSTER))
                        .setNode(SampleMessages.N2.node())
                        .setDisk(Uuids.bytes(SampleMessages.N2.disk()))
                        .setAddress("127.0.0.1:" + port.getLocalPort())
                        .setTargetNode(SampleMessages.N1.node())
                        .setTargetDisk(Uuids.bytes(SampleMessages.N1.disk()))
                        .setFeatureLevel(1));
        assertThat(peer.frame().kind()).isEqualTo(FrameKind.WELCOME);
    }

    private void connect() {
        n1.connect(new Member(SampleMessages.N2, "127.0.0.1:" + port.getLocalPort()));
    }

    @Test
    void connectsBackToMemberDespiteBackoff() throws IOException {
        closeEachConnection();
        connect();
        await().atMost(SOON).until(() -> attempts.get() > 0);
        for (int i = 0; i < MANY; i++) {
            int before = attempts.get();
            connectAsPeer();
            await().atMost(SOON).until(() -> attempts.get() > before);
        }
        assertThat(n1.gone).isEmpty();
    }

    @Test
    void connectsBackToNonMemberDespiteBackoff() throws IOException {
        closeEachConnection();
        for (int i = 0; i < MANY; i++) {
            int before = attempts.get();
            connectAsPeer();
            await().atMost(SOON).until(() -> attempts.get() > before);
        }
    }

    /**
     * Without a minimum delay, two nodes with failing connections would spin: each attempt by one
     * node would immediately trigger an attempt by the other.
     */
    @Test
    void keepsMinimumDelayBetweenAttempts() throws IOException {
        closeEachConnection();
        long begin = System.nanoTime();
        connect();
        for (int i = 0; i < 200; i++) {
            connectAsPeer();
        }
        int made = attempts.get();
        long ms = (System.nanoTime() - begin) / 1_000_000;
        assertThat(made).isLessThanOrEqualTo((int) (ms / PeerLink.FIRST_DELAY_MS) + 3);
    }

    @Test
    void makesOneAttemptAtATime() throws IOException {
        connect();
        for (int i = 0; i < 20; i++) {
            connectAsPeer();
        }
        port.accept();
        port.setSoTimeout(3 * (int) PeerLink.FIRST_DELAY_MS);
        assertThat(acceptsAnotherConnection()).isFalse();
    }

    private boolean acceptsAnotherConnection() throws IOException {
        try {
            port.accept();
            return true;
        } catch (SocketTimeoutException timeout) {
            return false;
        }
    }
}
