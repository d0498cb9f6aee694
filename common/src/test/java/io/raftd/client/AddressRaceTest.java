package io.raftd.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.protocol.wire.Welcome;
import io.raftd.testing.ScriptedNode;
import java.io.IOException;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a name that has the addresses of two nodes. */
@Execution(ExecutionMode.CONCURRENT)
class AddressRaceTest {
    private static final Endpoint NAME = new Endpoint("raftd.test", 7001);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final ScriptedNode first = new ScriptedNode("n1");
    private final ScriptedNode second = new ScriptedNode("n2");

    AddressRaceTest() throws IOException {}

    @AfterEach
    void close() {
        first.close();
        second.close();
    }

    enum Fault {
        SILENT,
        HANGS_UP,
        FULL,
        WAITS_TO_JOIN,
        NONE
    }

    private static void give(ScriptedNode node, Fault fault) {
        switch (fault) {
            case SILENT -> node.greeter(exchange -> {});
            case HANGS_UP -> node.greeter(ScriptedNode.Exchange::hangUp);
            case FULL -> node.greeter(exchange -> exchange.refuse(ErrorCode.BUSY, "full"));
            case WAITS_TO_JOIN -> node.welcome(Welcome.newBuilder());
            case NONE ->
                node.welcome(Welcome.newBuilder()
                        .setCluster(ByteString.copyFromUtf8("the cluster's id")));
        }
    }

    private ByteStream socket(Endpoint to, Selector selector, Object attachment) {
        if (!to.equals(NAME)) {
            return TcpStream.FACTORY.create(to, selector, attachment);
        }
        Queue<Endpoint> others = new ArrayDeque<>(List.of(second.endpoint()));
        return new ForwardingStream(socket(first.endpoint(), selector, attachment)) {
            @Override
            public @Nullable Endpoint takeUntriedAddress() {
                return others.poll();
            }
        };
    }

    @ParameterizedTest
    @CsvSource({
        "SILENT,NONE,n2",
        "HANGS_UP,NONE,n2",
        "FULL,NONE,n2",
        "WAITS_TO_JOIN,NONE,n2",
        "NONE,SILENT,n1",
        "WAITS_TO_JOIN,HANGS_UP,n1",
        "WAITS_TO_JOIN,SILENT,n1"
    })
    void oneAttemptFindsTheBestNode(Fault ofFirst, Fault ofSecond, String best) {
        give(first, ofFirst);
        give(second, ofSecond);
        ClientOptions options = new ClientOptions(List.of(NAME), TIMEOUT, Duration.ofSeconds(6));
        try (ClientEngine engine =
                new ClientEngine(options, null, new ClusterMemory(), this::socket)) {
            long now = engine.nanoTime();
            Broadcast poll = new Broadcast(engine.routes(), true, now, TIMEOUT.toNanos());
            Request.Builder status =
                    Request.newBuilder().setStatus(StatusQuery.getDefaultInstance());
            engine.execute(
                    engine.newPipeline(),
                    new PendingCall(poll, status, Frame.EMPTY, now + TIMEOUT.toNanos()));
            assertThat(poll.replies())
                    .filteredOn(reply -> reply.outcome().ok())
                    .map(NodeReply::node)
                    .containsExactly(best);
        }
    }
}
