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
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Where requests go when the endpoints given lead to nodes of two clusters. */
class ClusterChoiceTest {
    private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(5);
    private static final Endpoint A = new Endpoint("a", 1);
    private static final Endpoint B = new Endpoint("b", 2);
    private static final Endpoint C = new Endpoint("c", 3);
    private static final ByteString REAL = Uuids.bytes(new UUID(1, 1));
    private static final ByteString OTHER = Uuids.bytes(new UUID(2, 2));

    private final RoutingTable route = new RoutingTable(List.of(A, B, C), 1);
    private RetryingRequest attempts =
            new RetryingRequest(route, RetryPolicy.WRITE, null, 0, TIMEOUT);
    private long now;

    @Test
    void aMemberAnswersFirstAndNobodyElseIsWaitedFor() {
        dials();
        open(B, REAL, "b", "a", "b", "c");
        expectSend(B);
    }

    @Test
    void anEndpointThatNoMemberExplainsIsWaitedForAMoment() {
        dials();
        open(A, OTHER, "a", "a");
        now = RetryingRequest.GRACE;
        assertThat(attempts.next(now)).isEqualTo(new RequestStep.Wait(RetryingRequest.PATIENCE));
        now = RetryingRequest.PATIENCE;
        expectSend(A);
    }

    /** As on a busy machine, where the answers are there before they are read. */
    @Test
    void theFirstAnswerIsNotTheOnlyOneHoweverLateItIsRead() {
        dials();
        now = 2 * RetryingRequest.PATIENCE;
        open(A, OTHER, "a", "a");
        assertThat(attempts.next(now)).isInstanceOf(RequestStep.Wait.class);
        open(B, REAL, "b", "a", "b", "c");
        expectSend(B);
    }

    @Test
    void aShortTimeoutIsNotSpentOnWaiting() {
        attempts =
                new RetryingRequest(route, RetryPolicy.WRITE, null, now, RetryingRequest.PATIENCE);
        dials();
        open(A, OTHER, "a", "a");
        now = RetryingRequest.PATIENCE / 4;
        expectSend(A);
    }

    @Test
    void aDeadEndpointThatNoMemberExplainsIsNotWaitedFor() {
        dials();
        open(A, OTHER, "a", "a");
        route.failed(B, ErrorCode.UNREACHABLE, "connection refused", now);
        route.failed(C, ErrorCode.UNREACHABLE, "connection refused", now);
        expectSend(A);
    }

    /** a was founded anew, and b and c still have it as their member. */
    @ParameterizedTest
    @EnumSource(
            value = RetryPolicy.class,
            names = {"READ", "WRITE"})
    void theClusterWhoseMembersExplainAllEndpointsIsMeant(RetryPolicy policy) {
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
        assertThat(attempts.outcome().message())
                .contains("two clusters", "a at a:1", "b at b:2, c at c:3", "--cluster")
                .contains(Uuids.uuid(REAL) + " (", Uuids.uuid(OTHER) + " (");
    }

    @Test
    void onceSomethingWasSentNoOtherClusterWillDo() {
        dials();
        open(A, OTHER, "a", "a", "b", "c");
        send(A);
        answer(A, ErrorCode.OK, null);
        begin(RetryPolicy.WRITE);
        route.failed(A, ErrorCode.UNREACHABLE, "connection refused", now);
        open(B, REAL, "b", "a", "b", "c");
        open(C, REAL, "c", "a", "b", "c");
        assertThat(attempts.next(now)).isInstanceOf(RequestStep.Wait.class);
        now = TIMEOUT;
        expectEnd(ErrorCode.MISMATCH);
        assertThat(attempts.outcome().message())
                .contains("b belongs to another cluster, " + Uuids.uuid(REAL));
    }

    @Test
    void theClusterThatWasToldIsWaitedFor() {
        RoutingTable told = new RoutingTable(List.of(A, B), REAL, 1);
        attempts = new RetryingRequest(told, RetryPolicy.WRITE, null, now, TIMEOUT);
        told.opened(A, welcome(OTHER, "a", "a", "b"), now);
        assertThat(attempts.next(now)).isEqualTo(new RequestStep.Dial(B));
        told.opened(B, welcome(REAL, "b", "b"), now);
        expectSend(B);
    }

    @Test
    void theClusterThatWasToldIsNoneOfTheEndpoints() {
        RoutingTable told = new RoutingTable(List.of(A), REAL, 1);
        attempts = new RetryingRequest(told, RetryPolicy.WRITE, null, now, TIMEOUT);
        told.opened(A, welcome(OTHER, "a", "a"), now);
        expectEnd(ErrorCode.MISMATCH);
    }

    private void open(Endpoint endpoint, ByteString cluster, String node, String... members) {
        route.opened(endpoint, welcome(cluster, node, members), now);
    }

    private static Welcome welcome(ByteString cluster, String node, String... members) {
        Welcome.Builder welcome = Welcome.newBuilder().setNode(node).setCluster(cluster);
        for (String each : members) {
            welcome.addMembers(member(each));
        }
        return welcome.build();
    }

    private void begin(RetryPolicy policy) {
        attempts = new RetryingRequest(route, policy, null, now, TIMEOUT);
    }

    private void dials() {
        while (attempts.next(now) instanceof RequestStep.Dial dial) {
            route.dialing(dial.to(), now);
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
        assertThat(attempts.next(now)).isEqualTo(new RequestStep.Send(to));
    }

    private void send(Endpoint to) {
        expectSend(to);
        attempts.sent(to, now);
    }

    private void answer(Endpoint from, ErrorCode code, @Nullable String leader) {
        Response.Builder response = Response.newBuilder().setCode(code.number());
        if (leader != null) {
            response.setLeader(member(leader));
        }
        attempts.answered(from, response.build(), Frame.EMPTY, now);
    }

    private void expectEnd(ErrorCode code) {
        assertThat(attempts.next(now)).isEqualTo(new RequestStep.End());
        assertThat(attempts.outcome().code()).isEqualTo(code);
    }
}
