package io.raftd.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.raftd.capacity.clients.ClientMeter;
import io.raftd.capacity.clients.ClientTable;
import io.raftd.capacity.clients.Pool;
import io.raftd.capacity.clients.Pools;
import io.raftd.capacity.work.Scheduler;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.rpc.LargeMessage;
import io.raftd.etcd.rpc.RpcApi;
import io.raftd.etcd.rpc.RpcCall;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcListener;
import io.raftd.etcd.rpc.RpcMethod;
import io.raftd.etcd.rpc.RpcService;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.protocol.Endpoint;
import io.raftd.security.Credentials;
import io.raftd.transport.accept.ProtocolDetector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A test server that serves a few RPC methods on a real socket, with a small memory limit. Every
 * message has the type of a put request. {@code Echo} and {@code Chat} send their requests back.
 * {@code Hold} never answers. {@code Fail} returns an error whose message is the request's key.
 * {@code Flood} sends its request back repeatedly, until there is no space for more responses.
 * {@code List} and {@code Lists} answer with one large range, which has the request's value as
 * often as its lease says. {@code Toil} sends its requests back, each at the cost of a slice.
 */
final class EchoServer implements RpcApi, AutoCloseable {
    static final int MEMORY = 8 << 20;
    static final int MAX_REQUEST_BYTES = 2 << 20;
    static final Duration BOUND = Duration.ofSeconds(30);

    final AtomicInteger received = new AtomicInteger();
    final AtomicInteger cancelled = new AtomicInteger();

    /** The most requests that one turn of the scheduler has delivered. */
    final AtomicInteger mostInATurn = new AtomicInteger();

    final RpcServer rpc;
    final int port;

    /** Whether the server gets its input one byte at a time. */
    volatile boolean cutting;

    private final EventLoopGroup group =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Scheduler scheduler = new Scheduler(this::requestTurn);
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final Channel listener;

    EchoServer() {
        rpc = new RpcServer(
                group.next(),
                this,
                new Pools(
                        Pool.ofCount("connections", 0),
                        Pool.ofBytes("requests", () -> MEMORY),
                        Pool.ofBytes("watches", () -> 0),
                        () -> MEMORY),
                failure::set);
        listener = new ServerBootstrap()
                .group(group)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.SO_SNDBUF, 128 << 10)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline()
                                .addLast(
                                        new Cutter(),
                                        new ProtocolDetector(
                                                null, null, rpc::serve, (any, who) -> null));
                    }
                })
                .bind("127.0.0.1", 0)
                .syncUninterruptibly()
                .channel();
        port = ((InetSocketAddress) listener.localAddress()).getPort();
    }

    static PutRequest message(int bytes) {
        byte[] value = new byte[bytes];
        new Random(bytes).nextBytes(value);
        return PutRequest.newBuilder().setValue(ByteString.copyFrom(value)).build();
    }

    GrpcClient client() throws IOException, InterruptedException {
        return GrpcClient.connect(Endpoint.parse("127.0.0.1:" + port), null, BOUND);
    }

    Socket socket() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) BOUND.toMillis());
        return socket;
    }

    long used() {
        return group.submit(rpc.budget::used).syncUninterruptibly().getNow();
    }

    void onLoop(Runnable task) {
        group.submit(task).syncUninterruptibly();
    }

    /**
     * Runs the server's timeout check twice: for the current time, and for a time {@code seconds}
     * later.
     */
    void skip(int seconds) {
        onLoop(() -> {
            rpc.sweep(rpc.ticker.nanoTime()).run(new WorkBudget(Long.MAX_VALUE));
            rpc.sweep(rpc.ticker.nanoTime() + TimeUnit.SECONDS.toNanos(seconds))
                    .run(new WorkBudget(Long.MAX_VALUE));
        });
    }

    /** Runs the timeout check as if the server had stood still for {@code seconds}. */
    void pause(int seconds) {
        onLoop(() -> {
            long resumed = rpc.ticker.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            rpc.clock.advance(resumed);
            rpc.sweep(resumed).run(new WorkBudget(Long.MAX_VALUE));
        });
    }

    private void requestTurn() {
        if (!group.isShuttingDown()) {
            group.schedule(this::turn, 0, TimeUnit.NANOSECONDS);
        }
    }

    private void turn() {
        int before = received.get();
        scheduler.runTurn();
        mostInATurn.accumulateAndGet(received.get() - before, Math::max);
        if (scheduler.hasWork()) {
            requestTurn();
        }
    }

    @Override
    public Scheduler scheduler() {
        return scheduler;
    }

    @Override
    public int maxRequestBytes() {
        return MAX_REQUEST_BYTES;
    }

    @Override
    public List<RpcMethod> methods() {
        return List.of(
                method("Echo", RpcMethod.Kind.UNARY),
                method("Hold", RpcMethod.Kind.UNARY),
                method("Fail", RpcMethod.Kind.UNARY),
                method("Flood", RpcMethod.Kind.SERVER_STREAM),
                method("List", RpcMethod.Kind.UNARY),
                method("Lists", RpcMethod.Kind.SERVER_STREAM),
                method("Chat", RpcMethod.Kind.BIDIRECTIONAL),
                method("Toil", RpcMethod.Kind.BIDIRECTIONAL));
    }

    private static RpcMethod method(String name, RpcMethod.Kind kind) {
        return new RpcMethod("/" + name, kind, PutRequest.getDefaultInstance(), "/v3/" + name);
    }

    @Override
    public ClientMeter meter(Credentials caller) {
        return ClientTable.unlisted();
    }

    @Override
    public RpcService connect(Credentials caller, Pool.Account account) {
        return Responder::new;
    }

    /** Checks that the closed clients have left no memory reserved. */
    @Override
    public void close() {
        try {
            await().pollDelay(Duration.ZERO)
                    .atMost(BOUND)
                    .untilAsserted(() -> assertThat(used()).isZero());
            assertThat(failure).hasNullValue();
        } finally {
            listener.close().syncUninterruptibly();
            onLoop(rpc::close);
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    private final class Responder implements RpcListener {
        private final RpcCall call;
        private PutRequest last = PutRequest.getDefaultInstance();

        Responder(RpcCall call) {
            this.call = call;
        }

        @Override
        public int requestWork() {
            return call.method().path().equals("/Toil") ? Scheduler.SLICE : 0;
        }

        @Override
        public void onRequest(Message request) {
            last = (PutRequest) request;
            switch (call.method().path()) {
                case "/Echo" -> call.reply(request);
                case "/Fail" ->
                    call.close(new RpcStatus(RpcCode.OUT_OF_RANGE, last.getKey().toStringUtf8()));
                case "/Flood" -> onSpace();
                case "/List", "/Lists" ->
                    call.send(
                            LargeMessage.of(
                                    RangeResponse.getDefaultInstance(),
                                    RangeResponse.KVS_FIELD_NUMBER,
                                    Collections.nCopies(
                                            (int) last.getLease(),
                                            KeyValuePair.newBuilder()
                                                    .setValue(last.getValue())
                                                    .build())),
                            () -> call.close(RpcStatus.OK));
                case "/Chat" -> {
                    call.pauseInput(true);
                    group.execute(() -> {
                        call.send(request);
                        call.pauseInput(false);
                    });
                }
                case "/Toil" -> call.send(request);
                default -> {}
            }
            received.incrementAndGet();
        }

        @Override
        public void onSpace() {
            while (call.hasSpace(last.getSerializedSize())) {
                last = last.toBuilder().setLease(last.getLease() + 1).build();
                call.send(last);
            }
        }

        @Override
        public void onHalfClose() {
            call.close(RpcStatus.OK);
        }

        @Override
        public void onCancel() {
            cancelled.incrementAndGet();
        }
    }

    private final class Cutter extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext ctx, ByteBuf in) {
            while (in.isReadable()) {
                ctx.fireChannelRead(in.readRetainedSlice(cutting ? 1 : in.readableBytes()));
            }
        }
    }
}
