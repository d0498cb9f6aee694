package io.raftd.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.raftd.protocol.FrameException;
import io.raftd.security.Credentials;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RelaySlotsTest {
    private long now;
    private final RelaySlots slots = new RelaySlots(3, () -> now);
    private final List<Channel> clients = new ArrayList<>();

    private RelaySlots.Slot connect() throws FrameException {
        Channel client = new EmbeddedChannel();
        RelaySlots.Slot slot = slots.take(client, Credentials.ANYONE);
        clients.add(client);
        return slot;
    }

    @Test
    void longestIdleConnectionMakesSpaceButNoneThatAwaitsAnAnswer() throws FrameException {
        RelaySlots.Slot waiting = connect();
        waiting.targetSent();
        waiting.clientSent();
        RelaySlots.Slot recent = connect();
        connect().targetSent();
        now += RelaySlots.MIN_IDLE - 1;
        recent.targetSent();
        assertThatThrownBy(this::connect).hasMessage("all 3 relayed connections are in use");

        now += RelaySlots.MIN_IDLE;
        connect();
        assertThat(clients).map(Channel::isOpen).containsExactly(true, true, false, true);
        connect();
        assertThatThrownBy(this::connect).isInstanceOf(FrameException.class);
        assertThat(clients).map(Channel::isOpen).containsExactly(true, false, false, true, true);
    }
}
