package io.raftd.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.netty.channel.embedded.EmbeddedChannel;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.wire.Request;
import io.raftd.raft.model.ReplicaId;
import io.raftd.transport.ForwardingLink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests when a follower closes its connection to the leader. */
class LeaderConnectionTest {
    @Test
    void linkThatStaysDownIsStalledButAnIdleOneIsNot() {
        var loop = new EmbeddedChannel().eventLoop();
        long start = loop.ticker().nanoTime();
        long later = start + TimeUnit.HOURS.toNanos(1);
        LeaderConnection connection = new LeaderConnection(
                new ReplicaId("n1", UUID.randomUUID()), owner -> new SilentLink(), loop);
        assertThat(connection.isStalled(start)).isFalse();
        assertThat(connection.isStalled(later)).isTrue();

        connection.connected(FrameLimits.FIRST);
        assertThat(connection.isStalled(later)).isFalse();

        connection.disconnected();
        assertThat(connection.isStalled(later)).isTrue();
    }

    @Test
    void clientsTakeTurnsBeyondTheWindow() throws IOException {
        List<Integer> sent = new ArrayList<>();
        List<Integer> codes = new ArrayList<>();
        LeaderConnection connection = new LeaderConnection(
                new ReplicaId("n1", UUID.randomUUID()),
                owner -> new SilentLink() {
                    @Override
                    public void request(Frame frame) {
                        sent.add(frame.header().length / 1000);
                    }
                },
                new EmbeddedChannel().eventLoop());
        connection.connected(FrameLimits.request(1 << 20));
        for (int bytes : List.of(600_000, 600_000, 600_000, 1000)) {
            Request.Builder put = Request.newBuilder();
            put.getPutBuilder().setKey(ByteString.copyFrom(new byte[bytes]));
            connection.send(
                    bytes,
                    new LeaderConnection.Call(
                            put.build(), (answer, body) -> codes.add(answer.getCode())));
        }
        assertThat(sent).containsExactly(600);

        connection.received(Frame.of(FrameKind.RESPONSE, 1, Frame.EMPTY, Frame.EMPTY));
        assertThat(sent).containsExactly(600, 1, 600);

        connection.disconnected();
        assertThat(codes.stream().map(ErrorCode::of))
                .containsExactly(
                        ErrorCode.OK,
                        ErrorCode.UNKNOWN_OUTCOME,
                        ErrorCode.UNKNOWN_OUTCOME,
                        ErrorCode.NO_LEADER);
    }

    private static class SilentLink implements ForwardingLink {
        @Override
        public void request(Frame frame) {}

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
