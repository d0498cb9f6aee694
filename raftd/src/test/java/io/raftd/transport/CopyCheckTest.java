package io.raftd.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.protocol.FrameKind;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Hello;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CopyCheckTest {
    private final TestNode node = new TestNode(SampleMessages.N1, SampleMessages.CLUSTER, 0);
    private final TestNode original = new TestNode(SampleMessages.N1, SampleMessages.CLUSTER, 0);

    @AfterEach
    void close() {
        node.close();
        original.close();
    }

    private void store(String address) {
        node.configure(Configuration.of(List.of(new Member(node.self, address))));
    }

    private void start(String stored) {
        store(stored);
        CompletableFuture<Void> started = new CompletableFuture<>();
        node.sockets
                .loop()
                .execute(() -> CopyCheck.run(
                        node.links,
                        "0.0.0.0:1",
                        node.listener::dismissAll,
                        () -> started.complete(null)));
        started.join();
    }

    private TestClient client() throws IOException {
        return new TestClient(node.address())
                .send(Hello.newBuilder()
                        .setPurpose(Hello.Purpose.CLIENT)
                        .setCluster(Uuids.bytes(SampleMessages.CLUSTER)));
    }

    private void assertAnswers(FrameKind kind) throws IOException {
        try (TestClient client = client()) {
            assertThat(client.frame().kind()).isEqualTo(kind);
        }
    }

    @Test
    void copyThatAdvertisesTheOriginalsAddressRefusesClientsAndPeers() {
        node.advertise(original.member().address());
        start(original.member().address());
        await().untilAsserted(() -> assertAnswers(FrameKind.REFUSED));
        try (TestNode peer = new TestNode(SampleMessages.N2, SampleMessages.CLUSTER, 0)) {
            peer.connect(node.member());
            await().until(() -> peer.problems().toString().contains("n1 is a copy"));
            // It may also be a moved node, and the other process may run on its stale disk.
            assertThat(node.links.refusal())
                    .asString()
                    .contains("the one that has the newer writes");
        }
    }

    @Test
    void proxyLeadsToTheSameProcess() throws IOException {
        try (Relay proxy = new Relay(node.address())) {
            start("127.0.0.1:" + proxy.port());
            await().until(() -> proxy.accepted() == 1);
            assertAnswers(FrameKind.WELCOME);
        }
    }

    @Test
    void originalThatStartsLaterEndsTheCopysConnections() throws IOException {
        int port = original.address().getPort();
        start("127.0.0.2:" + port);
        try (TestClient early = client()) {
            assertThat(early.frame().kind()).isEqualTo(FrameKind.WELCOME);
            original.bind(new InetSocketAddress("127.0.0.2", port)).syncUninterruptibly();
            assertThat(early.frame().kind()).isEqualTo(FrameKind.REFUSED);
        }
    }

    @Test
    @Tag("slow")
    void silentAddressDelaysTheStartOnlyBrieflyAndCountsNoLongerAfterAMove() throws IOException {
        try (ServerSocket old = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            start("127.0.0.1:" + old.getLocalPort());
            store(node.member().address());
            try (Socket call = old.accept()) {
                call.getOutputStream().write(TestClient.welcome(original.links.local));
                assertThat(call.getInputStream().readAllBytes()).isNotEmpty();
            }
            assertAnswers(FrameKind.WELCOME);
        }
    }
}
