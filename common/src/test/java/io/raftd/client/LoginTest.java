package io.raftd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AuthChange;
import io.raftd.protocol.wire.Put;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.protocol.wire.Welcome;
import io.raftd.testing.ScriptedNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A refused login ends a request long before its timeout, and is not tried again at once. */
@Timeout(30)
class LoginTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    private static ClientOptions options(Endpoint... endpoints) {
        return new ClientOptions(List.of(endpoints), Duration.ofHours(1), Duration.ofSeconds(20))
                .withLogin(new Login("app", "s3cret"));
    }

    private static ScriptedNode refusing() throws IOException {
        return new ScriptedNode("n1")
                .greeter(exchange -> exchange.refuse(ErrorCode.DENIED, "wrong password"));
    }

    @Test
    void refusalIsFinalEvenIfAnotherNodeIsDown() throws IOException {
        Request status =
                Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();
        try (ScriptedNode node = refusing();
                ScriptedNode down = new ScriptedNode("n2").greeter(ScriptedNode.Exchange::hangUp);
                ClusterClient client =
                        new ClusterClient(options(node.endpoint(), down.endpoint()))) {
            for (int i = 0; i < 3; i++) {
                assertThat(client.put(KEY, KEY).code()).isEqualTo(ErrorCode.DENIED);
                assertThat(client.askAll(status).get(0).outcome().message())
                        .isEqualTo("wrong password");
            }
            assertThat(node.greetings()).isEqualTo(1);
        }
    }

    @Test
    void refusalEndsTheRequestsOfALoadClient() throws IOException {
        List<ErrorCode> codes = new ArrayList<>();
        try (ScriptedNode node = refusing();
                LoadClient client =
                        new LoadClient(options(node.endpoint()), 1, LoadClient.Aim.LEADER)) {
            while (codes.size() < 3 && !Thread.currentThread().isInterrupted()) {
                if (client.inFlight() == 0) {
                    client.get(0, KEY, false, (code, response, body) -> codes.add(code));
                }
                client.turn(Long.MAX_VALUE);
            }
            assertThat(codes).containsOnly(ErrorCode.DENIED);
            assertThat(node.greetings()).isEqualTo(1);
        }
    }

    @Test
    void optionsDoNotPrintThePassword() {
        assertThat(options(new Endpoint("n1", 1)).toString())
                .contains("app")
                .doesNotContain("s3cret");
    }

    private static Outcome call(ClientOptions options, ScriptedNode far, Request.Builder request) {
        Network network = new SocketNetwork((endpoint, selector, attachment) -> {
            ByteStream tcp = TcpStream.FACTORY.create(endpoint, selector, attachment);
            return endpoint.equals(far.endpoint()) ? new ForwardingStream(tcp) : tcp;
        });
        try (ClusterClient client =
                new ClusterClient(options, null, new ClusterMemory(), network)) {
            return client.call(request.build(), ByteString.EMPTY, Duration.ofSeconds(20));
        }
    }

    @Test
    void passwordLeavesTheMachineWithoutTlsOnlyOnRequest() throws IOException {
        Request.Builder put = Request.newBuilder().setPut(Put.newBuilder().setKey(KEY));
        Request.Builder passwd =
                Request.newBuilder().setAuthChange(AuthChange.newBuilder().setPassword("new"));
        try (ScriptedNode leader = new ScriptedNode("n1");
                ScriptedNode near = new ScriptedNode("n2")) {
            Welcome.Builder welcome = Welcome.newBuilder()
                    .setCluster(ByteString.copyFromUtf8("the cluster's id"))
                    .setLeader(leader.info())
                    .addMembers(leader.info())
                    .addMembers(near.info());
            leader.welcome(welcome);
            near.welcome(welcome).script((request, body, exchange) -> exchange.notLeader(leader));
            ClientOptions redirected = options(near.endpoint());

            assertThat(call(options(leader.endpoint()), leader, put).code())
                    .isEqualTo(ErrorCode.DENIED);
            Outcome refused = call(redirected, leader, put);
            assertThat(refused.code()).as(refused.message()).isEqualTo(ErrorCode.DENIED);
            assertThat(leader.greetings()).isZero();
            assertThat(call(redirected.withLogin(null), leader, passwd).message())
                    .contains("the password was not sent");

            assertThat(call(redirected.withPlainPasswords(), leader, passwd).ok())
                    .isTrue();
        }
    }

    @Test
    void httpsDemandsTls() {
        assertThatThrownBy(() -> new ClusterClient(ClientOptions.of("https://127.0.0.1:1")))
                .hasMessageContaining("requires TLS");
    }
}
