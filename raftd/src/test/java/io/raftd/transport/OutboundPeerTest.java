package io.raftd.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import org.junit.jupiter.api.Test;

/** Tests that {@link OutboundPeer} recognizes a refused connection from the exception's message. */
class OutboundPeerTest {
    @Test
    void recognizesRefusedConnectionByErrnoOrText() {
        assertThat(OutboundPeer.isRefused(new ConnectException(
                        "finishConnect(..) failed with error(-111): Verbindungsaufbau abgelehnt")))
                .isTrue();
        assertThat(OutboundPeer.isRefused(
                        new ConnectException("Connection refused: /127.0.0.1:7001")))
                .isTrue();
        assertThat(OutboundPeer.isRefused(new ConnectException(
                        "finishConnect(..) failed with error(-110): Connection timed out")))
                .isFalse();
    }
}
