package io.raftd.transport;

import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.raftd.node.port.Input;
import io.raftd.raft.model.Message;
import io.raftd.transport.LinkFaults.Fault;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests injected partitions and delays between two nodes connected over real sockets. */
class LinkFaultsTest {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Fault CUT_OFF = new Fault(true, true, 0);

    private final TestNode n1 = new TestNode(SampleMessages.N1, SampleMessages.CLUSTER, 0);
    private final TestNode n2 = new TestNode(SampleMessages.N2, SampleMessages.CLUSTER, 0);

    private static Message to2(long term) {
        return timeoutNow(SampleMessages.N1, SampleMessages.N2, term);
    }

    private static Message to1(long term) {
        return timeoutNow(SampleMessages.N2, SampleMessages.N1, term);
    }

    private static List<Long> terms(TestNode node) {
        return node.received.stream()
                .map(input -> ((Input.Received) input).message().term())
                .toList();
    }

    @BeforeEach
    void connect() {
        n1.connect(n2.member());
        n2.connect(n1.member());
        n1.sendUntilReceived(to2(1), n2);
        n2.sendUntilReceived(to1(1), n1);
    }

    @AfterEach
    void close() {
        n1.close();
        n2.close();
    }

    @Test
    void partitionOnOneNodeBlocksBothUntilHealed() {
        n1.fault("n2", CUT_OFF);
        n1.send(to2(2));
        n2.send(to1(2));
        await().atMost(SOON)
                .until(() -> n1.problems().equals(List.of("cut off by an injected fault"))
                        && n2.problems().equals(List.of("the connection was closed")));
        assertThat(terms(n1)).containsOnly(1L);
        assertThat(terms(n2)).containsOnly(1L);
        n1.fault("n2", null);
        n1.sendUntilReceived(to2(3), n2);
        n2.sendUntilReceived(to1(3), n1);
        assertThat(n1.problems()).isEmpty();
    }

    @Test
    void partitionDoesNotAffectClients() throws IOException {
        n1.fault("n2", CUT_OFF);
        try (TestClient client = new TestClient(n1.address())) {
            client.send(TestClient.hello());
            assertThat(client.frame().header()).isNotEmpty();
        }
    }

    @Test
    void oneWayFaultLeavesOtherDirectionWorking() {
        n1.fault("n2", new Fault(true, false, 0));
        n1.send(to2(2));
        n2.sendUntilReceived(to1(2), n1);
        n1.fault("n2", new Fault(false, true, 0));
        n2.send(to1(4));
        n1.sendUntilReceived(to2(3), n2);
        assertThat(terms(n2)).doesNotContain(2L).contains(3L);
        assertThat(terms(n1)).doesNotContain(4L);
        assertThat(n1.problems()).singleElement().asString().contains("an injected fault");
    }

    @Test
    void hidesPartialArrivalOfDroppedMessage() {
        List<Object> heard = new ArrayList<>();
        LinkFaults faults = new LinkFaults();
        EmbeddedChannel channel =
                new EmbeddedChannel(faults.handlerFor("n2"), new ChannelInboundHandlerAdapter() {
                    @Override
                    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
                        heard.add(event);
                    }
                });
        faults.put(Map.of("n2", new Fault(false, true, 0)));
        channel.pipeline().fireUserEventTriggered(FrameDecoder.UNFINISHED);
        assertThat(heard).isEmpty();
        faults.put(Map.of("n2", new Fault(true, false, 0)));
        channel.pipeline().fireUserEventTriggered(FrameDecoder.UNFINISHED);
        assertThat(heard).containsExactly(FrameDecoder.UNFINISHED);
    }

    @Test
    void delayedMessagesStayInOrderAfterHealing() {
        n1.fault("n2", new Fault(false, false, 100));
        long start = System.nanoTime();
        n1.send(to2(2));
        n1.send(to2(3));
        n1.fault("n2", null);
        n1.send(to2(4));
        await().atMost(SOON).until(() -> terms(n2).contains(4L));
        assertThat(System.nanoTime() - start).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(100));
        assertThat(terms(n2)).endsWith(2L, 3L, 4L);
    }

    @Test
    void delaysIncomingMessages() {
        n1.fault("n2", new Fault(false, false, 100));
        long start = System.nanoTime();
        n2.send(to1(2));
        await().atMost(SOON).until(() -> terms(n1).contains(2L));
        assertThat(System.nanoTime() - start).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(100));
    }
}
