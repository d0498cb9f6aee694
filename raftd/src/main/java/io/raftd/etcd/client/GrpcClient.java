package io.raftd.etcd.client;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpScheme;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.grpc.GrpcFormat;
import io.raftd.etcd.http2.Http2Link;
import io.raftd.etcd.http2.LinkStream;
import io.raftd.etcd.http2.OutputQueue;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.TcpKeepalive;
import io.raftd.tls.Certificates;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC client with one connection and one thread. Any number of calls can be in flight. The
 * client neither retries nor reconnects. This class is thread-safe.
 */
public final class GrpcClient implements AutoCloseable {
    private static final long MAX_TIMEOUT_MS = 99_999_999;

    private final Channel channel;
    private final Endpoint endpoint;
    private final Duration timeout;
    private final Http2Link link;
    private final Events events = new Events();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final Map<String, Http2Headers> unaryHeaders = new HashMap<>();
    private final Map<String, String> metadata = new HashMap<>();
    private int nextStream = 1;
    private boolean flushDue;

    /** Why the connection accepts no more calls, or null. */
    private volatile @Nullable String failure;

    /** The size above which a response fails with RESOURCE_EXHAUSTED, before it is read. */
    volatile int maxResponseBytes = 256 << 20;

    private GrpcClient(Channel channel, Endpoint endpoint, Duration timeout) {
        this.channel = channel;
        this.endpoint = endpoint;
        this.timeout = timeout;
        link = new Http2Link(channel, false, events);
    }

    /**
     * Connects to a server.
     *
     * @param tls the credentials, or null for a plain connection
     * @param timeout the time allowed for connecting, and for each unary call
     */
    public static GrpcClient connect(
            Endpoint endpoint, @Nullable TlsCredentials tls, Duration timeout)
            throws IOException, InterruptedException {
        SocketChannel socket = SocketChannel.open();
        EventLoopGroup group = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("grpc-client", true), NioIoHandler.newFactory());
        Channel channel = new NioSocketChannel(socket);
        channel.config().setAllocator(PooledByteBufAllocator.DEFAULT);
        group.register(channel).syncUninterruptibly();
        GrpcClient client = new GrpcClient(channel, endpoint, timeout);
        try {
            TcpKeepalive.enable(socket);
            InetSocketAddress address =
                    new InetSocketAddress(InetAddress.getByName(endpoint.host()), endpoint.port());
            SSLEngine engine = tls == null ? null : engine(tls, endpoint.host());
            client.onLoop(() -> client.dial(address, engine));
            client.result(client.ready);
            if (engine != null) {
                Certificates.checkNode(
                        Certificates.presented(engine.getSession()).getFirst(),
                        null,
                        endpoint.host());
            }
            return client;
        } catch (IOException | InterruptedException | RuntimeException e) {
            client.close();
            throw e;
        }
    }

    private static SSLEngine engine(TlsCredentials tls, String host) {
        SSLEngine engine = tls.newClientEngine(host, "h2");
        SSLParameters parameters = engine.getSSLParameters();
        // Older releases of etcd do not offer TLS 1.3.
        parameters.setProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        parameters.setCipherSuites(Arrays.stream(engine.getSupportedCipherSuites())
                .filter(Http2SecurityUtil.CIPHERS::contains)
                .toArray(String[]::new));
        engine.setSSLParameters(parameters);
        return engine;
    }

    private void dial(InetSocketAddress address, @Nullable SSLEngine engine) {
        if (engine != null) {
            channel.pipeline().addLast(new SslHandler(engine));
        }
        channel.connect(address).addListener(connected -> {
            if (connected.isSuccess()) {
                channel.pipeline().addLast(link, events);
            } else {
                fail(String.valueOf(connected.cause().getMessage()));
            }
        });
    }

    /** Sets the size of the largest response that this client reads. */
    public void limitResponses(int bytes) {
        maxResponseBytes = bytes;
    }

    /**
     * Adds metadata, such as etcd's {@code token}, to all later calls. An empty value removes it.
     */
    public void setMetadata(String name, String value) {
        onLoop(() -> {
            metadata.compute(name, (_, _) -> value.isEmpty() ? null : value);
            unaryHeaders.clear();
        });
    }

    /**
     * Makes a unary call to a path such as {@code /etcdserverpb.KV/Put}, and waits for the
     * response.
     */
    public <R> R call(String path, Message request, Parser<R> parser)
            throws GrpcException, InterruptedException {
        return result(callAsync(path, request, parser));
    }

    /**
     * Starts a unary call. The call's timeout is enforced by the server, not by this client. The
     * future completes on the client's thread, and fails with a {@link GrpcException}.
     */
    public <R> CompletableFuture<R> callAsync(String path, Message request, Parser<R> parser) {
        Unary<R> call = new Unary<>(this, parser);
        boolean accepted = onLoop(() -> {
            start(call, unaryHeaders.computeIfAbsent(path, this::headersWithTimeout));
            LinkStream stream = call.stream;
            if (stream != null) {
                stream.send(encode(request));
                stream.halfClose();
            }
        });
        if (!accepted) {
            call.onEnd(unavailable());
        }
        return call.result;
    }

    /** Starts a streaming call, which has no deadline. */
    public <R> GrpcStream<R> stream(String path, Parser<R> parser) {
        GrpcStream<R> stream = new GrpcStream<>(this, parser);
        if (!onLoop(() -> start(stream.call, headers(path)))) {
            stream.call.onEnd(unavailable());
        }
        return stream;
    }

    /** Returns whether the connection stays on this machine. */
    public boolean isLoopback() {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                && remote.getAddress().isLoopbackAddress();
    }

    /** Closes the connection, and fails the open calls. */
    @Override
    public void close() {
        onLoop(() -> {
            fail("the client is closed");
            channel.close()
                    .addListener(_ -> channel.eventLoop()
                            .parent()
                            .shutdownGracefully(0, 1, TimeUnit.SECONDS));
        });
    }

    private void start(OutgoingCall<?> call, Http2Headers headers) {
        if (nextStream < 0) {
            fail("the connection has run out of stream ids");
        }
        if (failure != null) {
            call.onEnd(unavailable());
            return;
        }
        call.stream = link.open(nextStream, new OutputQueue(_ -> {}), call);
        call.stream.sendHeaders(headers);
        nextStream += 2;
    }

    private Http2Headers headersWithTimeout(String path) {
        return headers(path)
                .add(
                        GrpcFormat.TIMEOUT,
                        AsciiString.of(Math.min(timeout.toMillis(), MAX_TIMEOUT_MS) + "m"));
    }

    private Http2Headers headers(String path) {
        HttpScheme scheme = channel.pipeline().get(SslHandler.class) == null
                ? HttpScheme.HTTP
                : HttpScheme.HTTPS;
        Http2Headers headers = new DefaultHttp2Headers()
                .method(HttpMethod.POST.asciiName())
                .scheme(scheme.name())
                .path(AsciiString.of(path))
                .authority(AsciiString.of(endpoint.toString()))
                .add(HttpHeaderNames.CONTENT_TYPE, GrpcFormat.CONTENT_TYPE)
                .add(HttpHeaderNames.TE, HttpHeaderValues.TRAILERS);
        metadata.forEach(headers::add);
        return headers;
    }

    /** Waits for the response to a call of {@link #callAsync}, at most for the timeout. */
    public <R> R result(CompletableFuture<R> future) throws GrpcException, InterruptedException {
        try {
            return future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw (GrpcException) requireNonNull(e.getCause());
        } catch (TimeoutException e) {
            throw new GrpcException(
                    RpcCode.DEADLINE_EXCEEDED,
                    "no answer from " + endpoint + " within " + timeout.toMillis() + " ms");
        }
    }

    ByteBuf encode(Message request) {
        return GrpcFormat.encode(request, channel.alloc());
    }

    /** Runs a task on the client's thread. Returns false if that thread has ended. */
    boolean onLoop(Runnable task) {
        if (channel.eventLoop().inEventLoop()) {
            task.run();
            return true;
        }
        try {
            channel.eventLoop().execute(task);
            return true;
        } catch (RejectedExecutionException closed) {
            return false;
        }
    }

    /** Returns the status of a call that ended without an answer. */
    RpcStatus unavailable() {
        return new RpcStatus(
                RpcCode.UNAVAILABLE,
                Objects.requireNonNullElse(failure, "the server reset the call"));
    }

    private void fail(String reason) {
        if (failure == null) {
            failure = reason;
            ready.completeExceptionally(new GrpcException(RpcCode.UNAVAILABLE, reason));
        }
    }

    private final class Events extends ChannelInboundHandlerAdapter implements Http2Link.Owner {
        @Override
        public void requestFlush() {
            if (!flushDue) {
                flushDue = true;
                channel.eventLoop().execute(() -> {
                    flushDue = false;
                    link.flush();
                });
            }
        }

        @Override
        public void onReady() {
            ready.complete(null);
        }

        @Override
        public void onGoAway(String reason) {
            fail(reason.isEmpty() ? "the server is closing the connection" : reason);
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            fail("the server closed the connection");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable thrown) {
            Throwable cause = thrown instanceof DecoderException && thrown.getCause() != null
                    ? thrown.getCause()
                    : thrown;
            TlsException tls = TlsException.within(cause);
            String problem = tls == null
                    ? String.valueOf(cause.getMessage())
                    : tls.advice().problem();
            fail(cause instanceof NotSslRecordException ? "the server does not use TLS" : problem);
            ctx.close();
        }
    }

    private static final class Unary<R> extends OutgoingCall<R> {
        final CompletableFuture<R> result = new CompletableFuture<>();
        private @Nullable R response;

        Unary(GrpcClient client, Parser<R> parser) {
            super(client, parser);
        }

        @Override
        void onResponse(R received) {
            response = received;
        }

        @Override
        void onEnd(RpcStatus status) {
            if (!status.isOk()) {
                result.completeExceptionally(new GrpcException(status));
            } else if (response == null) {
                result.completeExceptionally(
                        new GrpcException(RpcCode.INTERNAL, "the gRPC response has no message"));
            } else {
                result.complete(response);
            }
        }
    }
}
