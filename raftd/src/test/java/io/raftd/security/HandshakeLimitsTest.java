package io.raftd.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.Promise;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that unauthenticated connections cannot fill memory. */
class HandshakeLimitsTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAnAuthenticatedCallerMaySendMuch(boolean authenticated) {
        Promise<Credentials> result = channel.eventLoop().newPromise();
        channel.pipeline().addLast(new HandshakeGuard(result));
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[HandshakeGuard.MAX_BYTES]));
        if (authenticated) {
            result.setSuccess(Credentials.ANYONE);
        }
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[1]));
        assertThat(channel.isOpen()).isEqualTo(authenticated);
    }
}
