package io.raftd.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Welcome;
import io.raftd.text.Advice;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests which cluster a request goes to when the client's endpoints belong to two different
 * clusters.
 */
class ClusterChoiceTest {
    private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(5);
    private static final Endpoint A = new Endpoint("a", 1);
    private static final Endpoint B = new Endpoint("b", 2);
    private static final Endpoint C = new Endpoint("c", 3);
    private static final ByteString REAL = Uuids.bytes(new UUID(1, 1));
    private static final ByteString OTHER = Uuids.bytes(new UUID(2, 2));

    private final RoutingTable routes = new RoutingTable(List.of(A, B, C), ByteString.EMPTY, 1);
    private RetryingRequest request =
            new RetryingRequest(routes, RetryPolicy.WRITE, null, 0, TIMEOUT);
    private long now;

    @Test
    void sendsImmediatelyWhenAllEndpointsAreMembers() {
        dials();
        open(B, REAL, "b", "a", "b", "c");
        expectSend(B);
    }

    @Test
    void waitsBrieflyForANonMemberEndpoint() {
        dials();
        open(A, OTHER, "a", "a");
        now = RetryingRequest.LEADER_WAIT;
        assertThat(request.next(now)).isEqualTo(new RequestStep.Wait(RetryingRequest.HEDGE_DELAY));
        now = RetryingRequest.HEDGE_DELAY;
        expectSend(A);
    }

    /** On a busy machine, several answers can arrive long before the client reads the first. */
    @Test
    void waitsForOtherEndpointsAfterALateFirstAnswer() {
        dials();
        now = 2 * RetryingRequest.HEDGE_DELAY;
        open(A, OTHER, "a", "a");
        assertThat(request.next(now)).isInstanceOf(RequestStep.Wait.class);
        open(B, REAL, "b", "a", "b", "c");
        expectSend(B);
    }

    @Test
    void waitsAtMostAQuarterOfTheTimeout() {
        request = new RetryingRequest(
                routes, RetryPolicy.WRITE, null, now, RetryingRequest.HEDGE_DELAY);
        dials();
        open(A, OTHER, "a", "a");
        now = RetryingRequest.HEDGE_DELAY / 4;
        expectSend(A);
    }

    @Test
    void doesNotWaitForADeadEndpoint() {
        dials();
        open(A, OTHER, "a", "a");
        routes.failed(B, ErrorCode.UNREACHABLE, Advice.of("connection refused"), now);
        routes.failed(C, ErrorCode.UNREACHABLE, Advice.of("connection refused"), now);
        expectSend(A);
    }

    /** Node a was bootstrapped as a new cluster, but b and c still list it as a member. */
    @ParameterizedTest
    @EnumSource(
            value = RetryPolicy.class,
            names = {"READ", "WRITE"})
    void choosesTheClusterThatListsAllEndpoints(RetryPolicy policy) {
        begin(policy);
        dials();
        open(A, OTHER, "a", "a");
        open(B, REAL, "b", "a", "b", "c");
        send(B);
        answer(B, ErrorCode.NOT_LEADER, "c");
        open(C, REAL, "c", "a", "b", "c");
        expectSend(C);
    }

    @ParameterizedTest
    @EnumSource(RetryPolicy.class)
    void nothingIsSentWhenTheEndpointsLeadToTwoClusters(RetryPolicy policy) {
        begin(policy);
        dials();
        open(A, OTHER, "a", "a");
        open(B, REAL, "b", "b", "c");
        open(C, REAL, "c", "b", "c");
        expectEnd(ErrorCode.MISMATCH);
        assertThat(request.outcome().message())
                .contains("two clusters", "a at a:1", "b at b:2, c at c:3", "--cluster")
                .contains(Uuids.uuid(REAL) + " (", Uuids.uuid(OTHER) + " (");
    }

    @Test
    void strictClientReadsFromTheClusterThatFitsButDoesNotWrite() {
        routes.strict(true);
        begin(RetryPolicy.READ);
        dials();
        open(B, REAL, "b", "a", "b", "c");
        send(B);

        begin(RetryPolicy.WRITE);
        assertThat(request.next(now))
                .isEqualTo(new RequestStep.Wait(RetryingRequest.HANDSHAKE_WAIT));
        open(C, REAL, "c", "a", "b", "c");
        open(A, OTHER, "a", "a");
        expectEnd(ErrorCode.MISMATCH);
    }

    @Test
    void strictClientThatHasWrittenStaysWithItsCluster() {
        routes.strict(true);
        dials();
        open(B, REAL, "b", "a", "b", "c");
        now = RetryingRequest.HANDSHAKE_WAIT;
        send(B);

        open(A, OTHER, "a", "a");
        begin(RetryPolicy.WRITE);
        expectSend(B);
    }

    @Test
    void choiceIsFinalAfterTheFirstRequest() {
        dials();
        open(A, OTHER, "a", "a", "b", "c");
        send(A);
        answer(A, ErrorCode.OK, null);
        begin(RetryPolicy.WRITE);
        routes.failed(A, ErrorCode.UNREACHABLE, Advice.of("connection refused"), now);
        open(B, REAL, "b", "a", "b", "c");
        open(C, REAL, "c", "a", "b", "c");
        assertThat(request.next(now)).isInstanceOf(RequestStep.Wait.class);
        now = TIMEOUT;
        expectEnd(ErrorCode.MISMATCH);
        assertThat(request.outcome().message())
                .contains("b belongs to another cluster, " + Uuids.uuid(REAL));
    }

    @Test
    void waitsForTheRequiredCluster() {
        RoutingTable restricted = new RoutingTable(List.of(A, B), REAL, 1);
        request = new RetryingRequest(restricted, RetryPolicy.WRITE, null, now, TIMEOUT);
        restricted.opened(A, welcome(OTHER, "a", "a", "b"), now);
        assertThat(request.next(now)).isEqualTo(new RequestStep.Dial(B));
        restricted.opened(B, welcome(REAL, "b", "b"), now);
        expectSend(B);
    }

    @Test
    void failsWhenNoEndpointIsInTheRequiredCluster() {
        RoutingTable restricted = new RoutingTable(List.of(A), REAL, 1);
        request = new RetryingRequest(restricted, RetryPolicy.WRITE, null, now, TIMEOUT);
        restricted.opened(A, welcome(OTHER, "a", "a"), now);
        expectEnd(ErrorCode.MISMATCH);
    }

    private static RoutingTable following(Endpoint given, ByteString required) {
        return new ClusterMemory().following().newRoutingTable(List.of(given), required, 1);
    }

    private static List<Endpoint> asked(RoutingTable table) {
        return table.peers().stream().map(peer -> peer.endpoint).toList();
    }

    @Test
    void followerTakesTheClusterThatHasReplacedItsOwn() {
        RoutingTable table = following(A, ByteString.EMPTY);
        table.opened(A, welcome(REAL, "a", "a", "b"), now);
        table.opened(B, welcome(REAL, "b", "a", "b"), now);
        table.settle();
        table.failed(A, ErrorCode.UNREACHABLE, Advice.of("connection refused"), now);
        assertThat(table.cluster()).isEqualTo(REAL);
        assertThat(asked(table)).containsExactly(A, B);
        table.opened(A, welcome(OTHER, "a", "a", "c"), now);
        table.opened(C, welcome(OTHER, "c", "a", "c"), now);
        assertThat(table.cluster()).isEqualTo(OTHER);
        assertThat(table.ambiguity()).isNull();
        assertThat(asked(table)).containsExactly(A, C);
    }

    @Test
    void followerKeepsTheRequiredCluster() {
        RoutingTable table = following(A, REAL);
        table.settle();
        table.opened(A, welcome(OTHER, "a", "a"), now);
        assertThat(table.cluster()).isEqualTo(REAL);
    }

    @Test
    void followerKeepsTheMembersThatARemovedEndpointDoesNotKnow() {
        RoutingTable table = following(A, ByteString.EMPTY);
        table.opened(A, welcome(REAL, "a", "a", "b"), now);
        table.opened(B, welcome(REAL, "b", "b", "c"), now);
        table.opened(C, welcome(REAL, "c", "c"), now);
        table.failed(B, ErrorCode.UNREACHABLE, Advice.of("connection refused"), now);
        assertThat(asked(table)).contains(C);
    }

    @Test
    void commandsGoToAnotherClusterOnlyIfTheViewHasFoundItAtTheEndpoints() {
        ClusterMemory commands = ClusterMemory.strict();
        ClusterMemory view = commands.steering();
        RoutingTable table = view.newRoutingTable(List.of(A), ByteString.EMPTY, 1);
        table.opened(A, welcome(REAL, "a", "a", "b"), now);
        view.remember(table);
        table.failed(A, ErrorCode.UNREACHABLE, Advice.of("connection refused"), now);
        table.opened(B, welcome(OTHER, "b", "b"), now);
        view.remember(table);
        assertThat(commands.newRoutingTable(List.of(A), ByteString.EMPTY, 1).cluster())
                .isEqualTo(REAL);
        table.opened(A, welcome(OTHER, "a", "a", "b"), now);
        view.remember(table);
        RoutingTable next = commands.newRoutingTable(List.of(A), ByteString.EMPTY, 1);
        assertThat(next.cluster()).isEqualTo(OTHER);
        assertThat(next.isStrict()).isTrue();
    }

    /** The view then shows the cluster with the most nodes, which need not be the former one. */
    @Test
    void commandsAreRefusedWhileTheViewFindsTwoClusters() {
        ClusterMemory commands = new ClusterMemory();
        ClusterMemory view = commands.steering();
        RoutingTable table = view.newRoutingTable(List.of(A, B), ByteString.EMPTY, 1);
        table.opened(A, welcome(REAL, "a", "a"), now);
        view.remember(table);
        table.opened(B, welcome(OTHER, "b", "b", "c"), now);
        view.remember(table);

        RoutingTable next = commands.newRoutingTable(List.of(A, B), ByteString.EMPTY, 1);
        next.opened(A, welcome(REAL, "a", "a"), now);
        next.opened(B, welcome(OTHER, "b", "b", "c"), now);
        request = new RetryingRequest(next, RetryPolicy.WRITE, null, now, TIMEOUT);
        expectEnd(ErrorCode.MISMATCH);
    }

    private void open(Endpoint endpoint, ByteString cluster, String node, String... members) {
        routes.opened(endpoint, welcome(cluster, node, members), now);
    }

    private static Welcome welcome(ByteString cluster, String node, String... members) {
        Welcome.Builder welcome = Welcome.newBuilder().setNode(node).setCluster(cluster);
        for (String each : members) {
            welcome.addMembers(member(each));
        }
        return welcome.build();
    }

    private void begin(RetryPolicy policy) {
        request = new RetryingRequest(routes, policy, null, now, TIMEOUT);
    }

    private void dials() {
        while (request.next(now) instanceof RequestStep.Dial dial) {
            routes.dialing(dial.to(), now);
        }
    }

    /** Node a is at a:1, b at b:2 and so on. */
    private static MemberInfo member(String node) {
        return MemberInfo.newBuilder()
                .setNode(node)
                .setAddress(node + ":" + (node.charAt(0) - 'a' + 1))
                .build();
    }

    private void expectSend(Endpoint to) {
        assertThat(request.next(now)).isEqualTo(new RequestStep.Send(to));
    }

    private void send(Endpoint to) {
        expectSend(to);
        request.sent(to, now);
    }

    private void answer(Endpoint from, ErrorCode code, @Nullable String leader) {
        Response.Builder response = Response.newBuilder().setCode(code.number());
        if (leader != null) {
            response.setLeader(member(leader));
        }
        request.answered(from, response.build(), Frame.EMPTY, now);
    }

    private void expectEnd(ErrorCode code) {
        assertThat(request.next(now)).isEqualTo(new RequestStep.End());
        assertThat(request.outcome().code()).isEqualTo(code);
    }

    /** A later command in a shell knows the cluster before any node has answered. */
    @Test
    void strictClientThatRemembersItsClusterStillWaitsForTheOtherEndpoints() {
        RoutingTable known = new RoutingTable(List.of(A, B), REAL, 1);
        known.strict(true);
        now = TIMEOUT;
        request = new RetryingRequest(known, RetryPolicy.WRITE, null, now, TIMEOUT);
        known.dialing(A, now);
        known.opened(B, welcome(REAL, "b", "a", "b"), now);
        assertThat(request.next(now))
                .isEqualTo(new RequestStep.Wait(now + RetryingRequest.HANDSHAKE_WAIT));
        known.opened(A, welcome(OTHER, "a", "a"), now);
        expectEnd(ErrorCode.MISMATCH);
    }
}
