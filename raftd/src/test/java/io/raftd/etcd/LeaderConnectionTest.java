package io.raftd.etcd;

import static io.raftd.protocol.ErrorCode.NO_LEADER;
import static io.raftd.protocol.ErrorCode.OK;
import static io.raftd.protocol.ErrorCode.UNKNOWN_OUTCOME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.protobuf.ByteString;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.server.LocalRequests;
import io.raftd.transport.ForwardingLink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests what a follower sends to the leader, and when it gives up the connection. */
class LeaderConnectionTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final List<Request> sent = new ArrayList<>();
    private final List<ErrorCode> answers = new ArrayList<>();
    private final Set<Long> gone = new HashSet<>();
    private long now;
    private final LeaderConnection connection =
            new LeaderConnection(owner -> new Link(), () -> now, Runnable::run);

    @Test
    void linkThatStaysDownIsStalledButAnIdleOneIsNot() {
        long later = 3600 * SECOND;
        assertThat(connection.isStalled(0)).isFalse();
        assertThat(connection.isStalled(later)).isTrue();

        connection.connected(FrameLimits.FIRST);
        assertThat(connection.isStalled(later)).isFalse();

        connection.disconnected();
        assertThat(connection.isStalled(later)).isTrue();
    }

    @Test
    void leaderThatStillAnswersSomeRequestsIsNotStalled() throws IOException {
        connection.connected(FrameLimits.FIRST);
        now = 100 * SECOND;
        put(1, 10);
        put(2, 10);
        assertThat(connection.isStalled(106 * SECOND)).isFalse();
        now = 106 * SECOND;
        answer(2);
        assertThat(connection.isStalled(112 * SECOND)).isFalse();
        assertThat(connection.isStalled(114 * SECOND)).isTrue();
    }

    @Test
    void clientsTakeTurnsBeyondTheWindow() throws IOException {
        connection.connected(FrameLimits.request(1 << 20));
        for (int i = 0; i < 4; i++) {
            put(1, 600_000);
        }
        put(2, 100_000);
        assertThat(clientsOfSentWrites()).containsExactly(1L, 1L);

        now += 3 * SECOND;
        answer(1);
        assertThat(clientsOfSentWrites()).containsExactly(1L, 1L, 2L, 1L);
        assertThat(sent.get(2).getForwarded().getWaitedMs()).isEqualTo(3000);

        connection.disconnected();
        assertThat(answers)
                .containsExactly(OK, UNKNOWN_OUTCOME, UNKNOWN_OUTCOME, UNKNOWN_OUTCOME, NO_LEADER);
    }

    @Test
    void requestsWaitForTheFirstHandshakeButNotForALinkThatHasFailed() {
        put(1, 10);
        assertThat(answers).isEmpty();
        connection.connected(FrameLimits.FIRST);
        assertThat(clientsOfSentWrites()).containsExactly(1L);

        connection.disconnected();
        put(2, 10);
        assertThat(answers).containsExactly(UNKNOWN_OUTCOME, NO_LEADER);
    }

    @Test
    void writesOfAClientThatHasGivenUpAreDroppedHereAndWithdrawnThere() {
        connection.connected(FrameLimits.request(1 << 20));
        put(1, 600_000);
        put(2, 600_000);
        put(2, 600_000);
        gone.add(2L);
        connection.dropUnwanted();
        connection.dropUnwanted();
        assertThat(answers).containsExactly(ErrorCode.BUSY);
        assertThat(sent).hasSize(3).last().returns(2L, Request::getWithdraw);
    }

    private void put(long client, int bytes) {
        Request.Builder put = Request.newBuilder();
        put.getPutBuilder().setKey(ByteString.copyFrom(new byte[bytes]));
        long start = now;
        connection.send(new LeaderConnection.Call(
                client, put.build(), false, new LocalRequests.Receiver() {
                    @Override
                    public void receive(Response response, byte[] body) {
                        answers.add(ErrorCode.of(response.getCode()));
                    }

                    @Override
                    public boolean isWanted() {
                        return !gone.contains(client);
                    }

                    @Override
                    public long waitedNs() {
                        return now - start;
                    }
                }));
    }

    private void answer(long id) throws IOException {
        connection.received(Frame.of(FrameKind.RESPONSE, id, Frame.EMPTY, Frame.EMPTY));
    }

    private List<Long> clientsOfSentWrites() {
        return sent.stream().map(write -> write.getForwarded().getClient()).toList();
    }

    private final class Link implements ForwardingLink {
        @Override
        public void request(Frame frame) {
            sent.add(assertDoesNotThrow(() -> Request.parseFrom(frame.header())));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
