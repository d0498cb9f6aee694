package io.raftd.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.client.Contact.Obstacle;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.Increment;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.protocol.wire.Welcome;
import io.raftd.testing.ScriptedNode;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a client that reaches the follower n2, and has a firewall between it and the leader. */
@Execution(ExecutionMode.CONCURRENT)
class RoutedStreamTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final ScriptedNode leader = new ScriptedNode("n1");
    private final ScriptedNode follower = new ScriptedNode("n2");

    RoutedStreamTest() throws IOException {
        Welcome.Builder welcome = Welcome.newBuilder()
                .setCluster(ByteString.copyFromUtf8("the cluster's id"))
                .setLeader(leader.info())
                .addMembers(leader.info())
                .addMembers(follower.info());
        leader.welcome(welcome);
        follower.welcome(welcome.clone().setRelays(true))
                .script((request, body, exchange) -> exchange.notLeader(leader));
    }

    @AfterEach
    void close() throws IOException {
        follower.close();
        leader.close();
    }

    enum Firewall {
        OPEN,
        REJECTS,
        DROPS
    }

    private record Blocked(Firewall firewall) implements ByteStream {
        @Override
        public boolean connect() throws IOException {
            if (firewall == Firewall.REJECTS) {
                throw new ConnectException("Network is unreachable");
            }
            return false;
        }

        @Override
        public int read(ByteBuffer to) {
            throw new AssertionError("not connected");
        }

        @Override
        public int write(ByteBuffer from) {
            throw new AssertionError("not connected");
        }

        @Override
        public void close() {}
    }

    private ClientEngine client(Supplier<Firewall> firewall, Endpoint... endpoints) {
        return new ClientEngine(
                new ClientOptions(List.of(endpoints), TIMEOUT, TIMEOUT),
                null,
                new ClusterMemory(),
                (endpoint, selector, attachment) -> {
                    Firewall now =
                            endpoint.equals(leader.endpoint()) ? firewall.get() : Firewall.OPEN;
                    return now == Firewall.OPEN
                            ? TcpStream.FACTORY.create(endpoint, selector, attachment)
                            : new Blocked(now);
                });
    }

    private static void execute(
            ClientEngine engine, RequestDriver driver, Request.Builder request) {
        engine.execute(
                engine.newPipeline(),
                new PendingCall(
                        driver, request, Frame.EMPTY, System.nanoTime() + TIMEOUT.toNanos()));
    }

    /** Polls all nodes. The leader's attempt starts before any relay is known. */
    private TimedReply askLeader(Supplier<Firewall> firewall) {
        try (ClientEngine engine = client(firewall, leader.endpoint(), follower.endpoint())) {
            Broadcast poll =
                    new Broadcast(engine.routes(), true, System.nanoTime(), TIMEOUT.toNanos());
            execute(engine, poll, Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()));
            return poll.timedReplies().get(0);
        }
    }

    @ParameterizedTest
    @EnumSource
    void usesTheRelayOnlyIfItMust(Firewall firewall) {
        assertThat(askLeader(() -> firewall).contact())
                .isEqualTo(
                        new Contact(firewall == Firewall.OPEN ? null : "n2", Obstacle.NONE, false));
    }

    @Test
    void connectsDirectlyToANodeThatCameUpWhileTheRelayConnected() {
        assertThat(askLeader(() -> follower.relayed() == 0 ? Firewall.REJECTS : Firewall.OPEN)
                        .contact())
                .isEqualTo(Contact.DIRECT);
    }

    @Test
    void reportsTheRelaysErrorForANodeThatIsDown() throws IOException {
        leader.down();
        TimedReply reply = askLeader(() -> Firewall.REJECTS);
        assertThat(reply.reply().outcome().message())
                .isEqualTo("connection refused (tried from n2)");
        assertThat(reply.contact().local()).isFalse();
    }

    @Test
    void blamesThisMachineIfNoMemberRelays() {
        follower.welcome(Welcome.newBuilder().addMembers(leader.info()));
        assertThat(askLeader(() -> Firewall.REJECTS).contact())
                .isEqualTo(new Contact(null, Obstacle.ERROR, true));
        assertThat(follower.relayed()).isZero();
    }

    @Test
    void namesALeaderThatHasNoSpaceForAConnection() {
        leader.greeter(exchange -> exchange.refuse(ErrorCode.BUSY, "all connections are in use"));
        Duration brief = Duration.ofSeconds(3);
        try (ClusterClient client = new ClusterClient(
                new ClientOptions(List.of(follower.endpoint()), brief, TIMEOUT))) {
            Outcome outcome = client.increment(ByteString.copyFromUtf8("k"), 1);
            assertThat(outcome.code()).isEqualTo(ErrorCode.BUSY);
            assertThat(outcome.message())
                    .isEqualTo("n1 refuses the connection: all connections are in use");
        }
    }

    @Test
    void repeatsAWriteInItsSessionWhenTheRelayBreaks() {
        AtomicInteger attempts = new AtomicInteger();
        leader.script((request, body, exchange) -> {
            if (attempts.incrementAndGet() == 1) {
                follower.hangUp();
            } else {
                exchange.answer(ErrorCode.OK, "");
            }
        });
        try (ClientEngine engine = client(() -> Firewall.REJECTS, follower.endpoint())) {
            RetryingRequest write = new RetryingRequest(
                    engine.routes(), RetryPolicy.WRITE, null, System.nanoTime(), TIMEOUT.toNanos());
            execute(
                    engine,
                    write,
                    Request.newBuilder().setIncrement(Increment.getDefaultInstance()));
            assertThat(write.outcome().code()).isEqualTo(ErrorCode.OK);
        }
        assertThat(leader.requests).hasSize(2);
        assertThat(leader.requests.get(1).getSession())
                .isEqualTo(leader.requests.get(0).getSession());
    }
}
