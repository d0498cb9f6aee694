package io.raftd.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.Input;
import io.raftd.protocol.Endpoint;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.LinkFailure;
import io.raftd.transport.AddressRotation.Problem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A node joins by a name that stands for several addresses, of which only the last is a member's.
 */
class SharedNameTest {
    enum First {
        ITSELF,
        EMPTY,
        DEAD,
        HUNG
    }

    @ParameterizedTest
    @EnumSource(names = "HUNG", mode = EnumSource.Mode.EXCLUDE)
    void reachesTheMember(First first) throws IOException {
        try (TestNode member = new TestNode(SampleMessages.N1, SampleMessages.CLUSTER, 0);
                TestNode joiner = new TestNode(SampleMessages.N2, null, 0);
                TestNode empty = new TestNode(new ReplicaId("n3", new UUID(3, 3)), null, 0);
                ServerSocket hung = new ServerSocket()) {
            InetSocketAddress other =
                    new InetSocketAddress("127.0.0.2", member.address().getPort());
            if (first == First.HUNG) {
                hung.bind(other);
            } else if (first != First.DEAD) {
                (first == First.ITSELF ? joiner : empty).bind(other).syncUninterruptibly();
            }
            joiner.names = host ->
                    new InetAddress[] {other.getAddress(), member.address().getAddress()};
            String name = "nodes.test:" + other.getPort();
            BootstrapMessage greeting = new BootstrapMessage.Greeting(
                    joiner.self, joiner.member().address(), null, List.of(), List.of());

            joiner.sockets
                    .loop()
                    .execute(() -> joiner.links.askToJoin(List.of(Endpoint.parse(name))));

            await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                joiner.sockets.loop().execute(() -> {
                    joiner.links.send(name, greeting);
                    joiner.links.flush();
                });
                assertThat(member.received).contains(new Input.ReceivedBootstrap(greeting));
                assertThat(member.onLoop(member.links::waitingToJoin)).hasSize(1);
            });
        }
    }

    @Test
    @Tag("slow")
    void outwaitsAHungNode() throws IOException {
        reachesTheMember(First.HUNG);
    }

    @Test
    void shuffledAnswersChangeNeitherTheTurnsNorTheProblem() {
        InetSocketAddress a = InetSocketAddress.createUnresolved("a", 1);
        InetSocketAddress b = InetSocketAddress.createUnresolved("b", 1);
        AddressRotation rotation = new AddressRotation();
        Problem rejected = new Problem(LinkFailure.REJECTED, "wrong CA");
        Problem both = new Problem(LinkFailure.REJECTED, "dead, or wrong CA");

        assertThat(rotation.choose(List.of(a, b))).isEqualTo(a);
        assertThat(rotation.failed(rejected)).isEqualTo(rejected);
        assertThat(rotation.choose(List.of(a, b))).isEqualTo(b);
        assertThat(rotation.failed(new Problem(LinkFailure.OTHER, "dead"))).isEqualTo(both);
        assertThat(rotation.choose(List.of(b, a))).isEqualTo(a);
        assertThat(rotation.failed(rejected)).isEqualTo(both);
        assertThat(rotation.choose(List.of(a))).isEqualTo(a);
    }
}
