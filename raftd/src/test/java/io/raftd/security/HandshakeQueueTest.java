package io.raftd.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.Ticker;
import io.raftd.security.HandshakeQueue.Kind;
import io.raftd.transport.accept.UnidentifiedConnections;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks in which order a node serves handshakes, and which it gives up. */
class HandshakeQueueTest {
    private final Queue<Runnable> thread = new ArrayDeque<>();
    private final HandshakeQueue queue = new HandshakeQueue(thread::add);
    private final UnidentifiedConnections unidentified =
            new UnidentifiedConnections(8, queue, Ticker.systemTicker());
    private final StringBuilder served = new StringBuilder();

    private static Channel from(int host) {
        return new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress("127.0.0." + host, 1);
            }
        };
    }

    private Executor hello(Channel channel, Kind kind, String name) {
        Executor executor = queue.executorFor(channel, kind);
        executor.execute(() -> served.append(name));
        return executor;
    }

    private String serve() {
        while (!thread.isEmpty()) {
            thread.remove().run();
        }
        return served.toString();
    }

    private Channel accept(int host) {
        Channel channel = from(host);
        unidentified.add(channel);
        return channel;
    }

    @Test
    void begunHandshakeGoesFirstButHoldsUpNobodyWhileItStalls() {
        Executor begun = hello(from(1), Kind.OTHER, "a");
        serve();
        hello(from(2), Kind.OTHER, "b");
        assertThat(serve()).isEqualTo("ab");
        hello(from(3), Kind.PEER, "c");
        begun.execute(() -> served.append("A"));
        hello(from(4), Kind.PEER, "c");
        assertThat(serve()).isEqualTo("abAcc");
    }

    @Test
    void floodOfResumedHandshakesLetsANewOneThrough() {
        List<Executor> stalled = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            stalled.add(hello(from(1), Kind.OTHER, ""));
        }
        serve();
        stalled.forEach(executor -> executor.execute(() -> served.append("x")));
        hello(from(2), Kind.OTHER, "a");
        assertThat(serve().indexOf('a')).isEqualTo(HandshakeQueue.MAX_BEGUN_IN_A_ROW);
    }

    @Test
    void kindsTakeTurns() {
        hello(from(1), Kind.NATIVE, "n");
        for (int host = 2; host < 5; host++) {
            hello(from(host), Kind.OTHER, "o");
            hello(from(host), Kind.PEER, "p");
        }
        assertThat(serve()).isEqualTo("nopopop");
    }

    @Test
    void hostThatAskedLeastGoesFirstAndThenTheNewest() {
        hello(from(1), Kind.OTHER, "a");
        hello(from(2), Kind.OTHER, "b");
        Channel abandoned = from(3);
        hello(abandoned, Kind.OTHER, "");
        abandoned.close();
        hello(from(3), Kind.OTHER, "c");
        assertThat(serve()).isEqualTo("bac");
    }

    @Test
    void closedConnectionCostsNothing() {
        Channel channel = from(1);
        Executor executor = hello(channel, Kind.OTHER, "a");
        executor.execute(() -> served.append("b"));
        channel.close();
        executor.execute(() -> served.append("c"));
        assertThat(queue.holds(channel)).isFalse();
        assertThat(serve()).isEmpty();
    }

    @Test
    void waveDisplacesNeitherBegunHandshakesNorPeers() {
        List<Channel> kept = List.of(accept(1), accept(2), accept(2));
        hello(kept.get(0), Kind.OTHER, "");
        serve();
        hello(kept.get(1), Kind.PEER, "");
        hello(kept.get(2), Kind.PEER, "");
        for (int host = 1; host < 10; host++) {
            hello(accept(host), Kind.OTHER, Integer.toString(host));
        }
        assertThat(kept).allMatch(Channel::isOpen);
        assertThat(serve()).isEqualTo("98765");
    }

    @Test
    void silentHostDisplacesOnlyItselfAndAtOnce() {
        hello(accept(1), Kind.OTHER, "a");
        Channel oldest = accept(2);
        oldest.pipeline().addLast(new ChannelOutboundHandlerAdapter() {
            @Override
            public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
                // TLS delays a close like this until it has sent its last alert.
            }
        });
        for (int i = 0; i < 20; i++) {
            accept(2);
        }
        assertThat(oldest.isOpen()).isFalse();
        assertThat(serve()).isEqualTo("a");
    }

    @ParameterizedTest
    @CsvSource({"raftd-peer raftd, PEER", "raftd, NATIVE", "h2 http/1.1, OTHER"})
    void kindFollowsFromTheOfferedProtocolsAndNotTheHostName(String offered, Kind kind)
            throws GeneralSecurityException, SSLException {
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(null, new TrustManager[0], null);
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName("raftd")));
        parameters.setApplicationProtocols(offered.split(" "));
        engine.setSSLParameters(parameters);
        ByteBuffer hello = ByteBuffer.allocate(1 << 15);
        engine.wrap(ByteBuffer.allocate(0), hello);
        assertThat(Kind.of(Unpooled.wrappedBuffer(hello.flip()))).isEqualTo(kind);
    }
}
