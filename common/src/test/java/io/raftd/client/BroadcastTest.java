package io.raftd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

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
import org.junit.jupiter.api.Test;

/** Tests how a request is sent to every node, without sockets or a real clock. */
class BroadcastTest {
    private static final Endpoint A = new Endpoint("a", 1);
    private static final Endpoint B = new Endpoint("b", 2);

    private final RoutingTable routes = new RoutingTable(List.of(A, B), ByteString.EMPTY, 1);
    private Broadcast broadcast = new Broadcast(routes, false, 0, 1000);

    @Test
    void asksEachEndpointAndReportedMemberOnce() {
        expectDial(A);
        expectDial(B);
        assertThat(broadcast.next(1)).isEqualTo(new RequestStep.Wait(1000));
        routes.opened(A, welcome("na", "c:3"), 1);
        expectSend(A);
        Endpoint c = new Endpoint("c", 3);
        expectDial(c);
        routes.failed(c, ErrorCode.UNREACHABLE, Advice.of("connection refused"), 2);
        answer(A);
        routes.failed(B, ErrorCode.DENIED, Advice.of("who are you"), 3);
        assertThat(broadcast.next(3)).isEqualTo(new RequestStep.End());
        assertThat(broadcast.replies())
                .extracting(
                        NodeReply::endpoint,
                        NodeReply::node,
                        r -> r.outcome().code(),
                        r -> r.outcome().message())
                .containsExactly(
                        tuple(A, "na", ErrorCode.OK, ""),
                        tuple(B, "", ErrorCode.DENIED, "who are you"),
                        tuple(c, "nc", ErrorCode.UNREACHABLE, "connection refused"));
    }

    @Test
    void twoEndpointsOfOneNodeGiveOneReply() {
        expectDial(A);
        expectDial(B);
        routes.opened(A, welcome("n", "a:1"), 1);
        routes.opened(B, welcome("n", "a:1"), 1);
        expectSend(A);
        answer(A);
        assertThat(broadcast.next(2)).isEqualTo(new RequestStep.End());
        assertThat(broadcast.replies()).extracting(NodeReply::endpoint).containsExactly(A);
    }

    @Test
    void twoNodesOfOneIdOnDifferentDisksAreBothAsked() {
        expectDial(A);
        expectDial(B);
        routes.opened(A, welcome("n", "a:1").toBuilder().setDisk(disk(1)).build(), 1);
        routes.opened(B, welcome("n", "a:1").toBuilder().setDisk(disk(2)).build(), 1);
        expectSend(A);
        expectSend(B);
        answer(A);
        answer(B);
        assertThat(broadcast.next(2)).isEqualTo(new RequestStep.End());
        assertThat(broadcast.replies()).extracting(NodeReply::endpoint).containsExactly(A, B);
    }

    private static ByteString disk(int n) {
        return ByteString.copyFrom(new byte[] {(byte) n});
    }

    @Test
    void reportsNodesThatTimeOut() {
        expectDial(A);
        expectDial(B);
        routes.opened(A, welcome("na", "a:1"), 1);
        expectSend(A);
        assertThat(broadcast.next(999)).isEqualTo(new RequestStep.Wait(1000));
        assertThat(broadcast.next(1000)).isEqualTo(new RequestStep.End());
        assertThat(broadcast.replies())
                .extracting(
                        NodeReply::endpoint,
                        r -> r.outcome().code(),
                        r -> r.outcome().message())
                .containsExactly(
                        tuple(A, ErrorCode.UNREACHABLE, "no answer in time"),
                        tuple(B, ErrorCode.UNREACHABLE, "no answer yet"));
    }

    @Test
    void reconnectsOnlyIfTheLostConnectionPredatesTheRequest() {
        routes.opened(A, welcome("na", "a:1"), 0);
        expectSend(A);
        expectDial(B);
        lose(A);
        expectDial(A);
        routes.opened(A, welcome("na", "a:1"), 1);
        expectSend(A);
        lose(A);
        routes.failed(B, ErrorCode.UNREACHABLE, Advice.of("connection refused"), 1);
        assertThat(broadcast.next(1)).isEqualTo(new RequestStep.End());
        assertThat(broadcast.replies())
                .extracting(r -> r.outcome().message())
                .containsExactly("connection reset", "connection refused");
    }

    @Test
    void asksOtherClustersOnlyOnRequest() {
        for (boolean all : List.of(false, true)) {
            broadcast = new Broadcast(routes, all, 0, 1000);
            routes.opened(A, of(1), 1);
            routes.opened(B, of(2), 1);
            expectSend(A);
            answer(A);
            if (all) {
                expectSend(B);
                answer(B);
            }
            assertThat(broadcast.next(1)).isEqualTo(new RequestStep.End());
            assertThat(broadcast.replies())
                    .extracting(r -> r.outcome().code())
                    .containsExactly(ErrorCode.OK, all ? ErrorCode.OK : ErrorCode.MISMATCH);
        }
    }

    private static Welcome of(int cluster) {
        return Welcome.newBuilder()
                .setNode("n" + cluster)
                .setCluster(Uuids.bytes(new UUID(cluster, cluster)))
                .build();
    }

    @Test
    void interruptReturnsPartialReplies() {
        expectDial(A);
        broadcast.interrupted();
        assertThat(broadcast.next(1)).isEqualTo(new RequestStep.End());
        assertThat(broadcast.replies()).hasSize(2);
    }

    private void expectDial(Endpoint to) {
        assertThat(broadcast.next(1)).isEqualTo(new RequestStep.Dial(to));
        routes.dialing(to, 1);
    }

    private void expectSend(Endpoint to) {
        assertThat(broadcast.next(1)).isEqualTo(new RequestStep.Send(to));
        broadcast.sent(to, 1);
    }

    private void lose(Endpoint from) {
        routes.failed(from, ErrorCode.UNREACHABLE, Advice.of("connection reset"), 1);
        broadcast.lost(from, true, Advice.of("connection reset"), 1);
    }

    private void answer(Endpoint from) {
        broadcast.answered(from, Response.getDefaultInstance(), Frame.EMPTY, 1);
    }

    /**
     * Returns a WELCOME frame's header from {@code node}, listing one cluster member.
     *
     * @param member the member's address: "a:1" lists {@code node} itself, and "c:3" lists node
     *     "nc"
     */
    private static Welcome welcome(String node, String member) {
        String id = member.equals("a:1") ? node : "n" + member.charAt(0);
        return Welcome.newBuilder()
                .setNode(node)
                .addMembers(MemberInfo.newBuilder().setNode(id).setAddress(member))
                .build();
    }
}
