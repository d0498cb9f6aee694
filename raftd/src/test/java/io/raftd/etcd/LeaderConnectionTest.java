package io.raftd.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameLimits;
import io.raftd.raft.model.ReplicaId;
import io.raftd.transport.ForwardingLink;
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

    private static final class SilentLink implements ForwardingLink {
        @Override
        public void request(Frame frame) {}

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
