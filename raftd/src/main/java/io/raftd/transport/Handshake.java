package io.raftd.transport;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.raftd.capacity.clients.Pool;
import io.raftd.node.NodeStatus;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.NodeId;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Welcome;
import io.raftd.security.Caller;
import io.raftd.security.Credentials;
import io.raftd.security.Denial;
import io.raftd.security.NodeTls;
import io.raftd.security.Permissions;
import io.raftd.text.Advice;
import io.raftd.tls.TlsException;
import io.raftd.transport.accept.ProtocolDetector;
import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Validates the first frame of an incoming connection, which must be a HELLO, and answers with a
 * WELCOME. This handler then replaces itself with a handler for the connection's purpose: client
 * requests, relaying, Raft messages or cluster bootstrap.
 */
final class Handshake extends SimpleChannelInboundHandler<Frame> {
    static final long TIMEOUT_MS = 5000;

    /**
     * The timeout passes in steps, so a pause of this node costs the other side only one step. A
     * step does not count while the connection waits for this node's cryptography.
     */
    private static final long STEP_MS = 500;

    private final Listener listener;
    private long waitedMs;
    private boolean loggingIn;
    private @Nullable Future<?> timeout;

    /**
     * The identity of the other side of the connection, or null until {@link ProtocolDetector} has
     * authenticated that side.
     */
    private @Nullable Credentials caller;

    Handshake(Listener listener) {
        this.listener = listener;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        checkLater(ctx);
    }

    private void checkLater(ChannelHandlerContext ctx) {
        timeout = ctx.channel()
                .eventLoop()
                .schedule(() -> checkTimeout(ctx), STEP_MS, TimeUnit.MILLISECONDS);
    }

    private void checkTimeout(ChannelHandlerContext ctx) {
        NodeTls tls = listener.local.tls();
        if (tls == null || !tls.handshakes().holds(ctx.channel())) {
            waitedMs += STEP_MS;
        }
        if (waitedMs < TIMEOUT_MS) {
            checkLater(ctx);
        } else if (loggingIn) {
            RejectHandler.send(ctx.channel(), ErrorCode.BUSY, Advice.of("too many pending logins"));
        } else if (caller == null && tls != null) {
            // A plain refusal would tell a slow caller that this node does not use TLS.
            ctx.close();
        } else {
            listener.rejectHandler.refuse(
                    ctx.channel(),
                    ErrorCode.INVALID,
                    Advice.of("no HELLO received within " + TIMEOUT_MS + " ms"));
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof Credentials authenticated) {
            caller = authenticated;
        } else {
            ctx.fireUserEventTriggered(event);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        if (timeout != null) {
            timeout.cancel(false);
        }
        listener.identified(ctx.channel());
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, Frame frame) throws IOException {
        Credentials sender = requireNonNull(caller, "a frame arrived before authentication");
        if (loggingIn) {
            throw new FrameException(
                    ErrorCode.INVALID, "a frame arrived before the login was complete");
        }
        Hello hello = parse(frame);
        boolean relay = hello.getPurpose() == Hello.Purpose.RELAY;
        if (hello.getPurpose() != Hello.Purpose.CLIENT && !relay) {
            checkNodeIdentity(ctx, sender, hello);
        } else if (!hello.getNode().isEmpty()) {
            // This client is a member that forwards writes.
            checkNodeIdentity(ctx, sender, hello);
            sender = sender.forwarding();
        }
        listener.onHello(hello);
        listener.local.checkTarget(hello);
        if (!hello.getCluster().isEmpty() && listener.local.cluster() == null) {
            // This is normal while a cluster forms. If it lasts, the caller warns.
            RejectHandler.send(
                    ctx.channel(),
                    ErrorCode.MISMATCH,
                    Advice.of(listener.local.self().node() + " does not belong to a cluster yet"));
            return;
        }
        switch (hello.getPurpose()) {
            case CLIENT, RELAY -> {
                logIn(ctx, hello, sender, charge(ctx, hello, sender));
                return;
            }
            case PEER -> {
                admitNode(ctx, hello);
                listener.admission.logins().expectRights(hello.getRightsRevision());
            }
            case BOOTSTRAP -> admitNode(ctx, hello);
            default ->
                throw new FrameException(ErrorCode.INVALID, "the HELLO has an unknown purpose");
        }
        welcome(ctx, listener.local.welcome());
    }

    private void welcome(ChannelHandlerContext ctx, Welcome welcome) {
        ctx.writeAndFlush(Frame.of(FrameKind.WELCOME, 0, welcome.toByteArray(), Frame.EMPTY));
        ctx.pipeline().remove(this);
    }

    private static Hello parse(Frame frame) throws FrameException {
        if (frame.kind() != FrameKind.HELLO) {
            throw new FrameException(
                    ErrorCode.INVALID, "the first frame is a " + frame.kind() + ", not a HELLO");
        }
        try {
            return Hello.parseFrom(frame.header());
        } catch (InvalidProtocolBufferException e) {
            throw new FrameException(ErrorCode.INVALID, "hello: " + e.getMessage());
        }
    }

    /** Throws unless the sender's certificate belongs to the node that the HELLO names. */
    private void checkNodeIdentity(ChannelHandlerContext ctx, Credentials sender, Hello hello)
            throws IOException {
        NodeTls tls = listener.local.tls();
        if (tls == null) {
            return;
        }
        NodeStatus now = listener.local.status().get();
        try {
            tls.checkPeer(
                    ctx.channel(),
                    sender,
                    NodeId.parse(hello.getNode()),
                    Endpoint.parseStored(hello.getAddress()).host(),
                    now.self(),
                    now.membership().configuration());
        } catch (TlsException e) {
            sender.record(
                    "connect as node " + hello.getNode(),
                    ErrorCode.DENIED,
                    e.advice().problem());
            throw e;
        } catch (IllegalArgumentException e) {
            throw new FrameException(ErrorCode.INVALID, "invalid HELLO: " + e.getMessage());
        }
    }

    /** Counts a client's connection, and returns the account that pays for it. */
    private Pool.Account charge(ChannelHandlerContext ctx, Hello hello, Credentials client)
            throws FrameException {
        listener.links.checkNotWithdrawn();
        Listener.Admission admission = listener.admission;
        boolean named = !hello.getCluster().isEmpty();
        Advice claimed = listener.claimed();
        if (claimed != null && !named) {
            throw new FrameException(ErrorCode.MISMATCH, claimed);
        }
        Pool.Account account = hello.getNode().isEmpty()
                ? admission.connections().account(client)
                : admission.connections().nodeAccount("other nodes");
        Advice full = listener.admitClient(ctx.channel(), account, named);
        if (full != null) {
            throw new FrameException(ErrorCode.BUSY, full);
        }
        return account;
    }

    private void logIn(
            ChannelHandlerContext ctx, Hello hello, Credentials client, Pool.Account account)
            throws FrameException {
        if (hello.getUser().isEmpty() || client.forwards()) {
            admitClient(ctx, hello, client, account);
            return;
        }
        loggingIn = true;
        listener.identified(ctx.channel());
        BooleanSupplier waits = () -> !ctx.isRemoved() && ctx.channel().isActive();
        Consumer<FrameException> refuse = cause -> {
            if (waits.getAsBoolean()) {
                RejectHandler.send(ctx.channel(), cause.code(), cause.advice());
            }
        };
        Consumer<Credentials> admit = proven -> {
            try {
                if (waits.getAsBoolean()) {
                    admitClient(ctx, hello, proven, account);
                }
            } catch (FrameException e) {
                refuse.accept(e);
            }
        };
        listener.admission
                .logins()
                .logIn(client, hello.getUser(), hello.getPassword(), waits, admit, refuse);
    }

    private void admitClient(
            ChannelHandlerContext ctx, Hello hello, Credentials client, Pool.Account account)
            throws FrameException {
        Listener.Admission admission = listener.admission;
        Caller known = admission.logins().identify(client);
        account.assignTo(known);
        Denial denial = Permissions.denial(known, Permissions.Need.LOGIN, "relay");
        if (hello.getPurpose() == Hello.Purpose.CLIENT) {
            admit(
                    ctx,
                    admission.requestLimits(),
                    listener.clientBudget,
                    admission.clients().apply(client));
            Welcome full = listener.local.welcome();
            welcome(
                    ctx,
                    denial == null
                            ? full
                            : full.toBuilder()
                                    .clearMembers()
                                    .clearUnconfirmedMembers()
                                    .clearLeader()
                                    .build());
        } else if (denial == null) {
            ctx.pipeline()
                    .addAfter(
                            ctx.name(),
                            null,
                            listener.relays.open(ctx.channel(), known, hello.getRelayTo()));
            ctx.pipeline().remove(this);
        } else {
            denial.record(known);
            throw new FrameException(ErrorCode.DENIED, denial.message());
        }
    }

    private void admitNode(ChannelHandlerContext ctx, Hello hello) throws IOException {
        InboundLink link = listener.links.accept(hello);
        ctx.channel().closeFuture().addListener(_ -> listener.links.ended(link));
        ctx.pipeline()
                .addFirst(new ReadTimeoutHandler(
                        listener.admission.silenceMs(), TimeUnit.MILLISECONDS));
        admit(ctx, FrameLimits.PEER, listener.peerBudget, new InboundPeer(link, listener));
        ctx.pipeline().get(FrameDecoder.class).fillBodies();
        LinkFaults faults = listener.dialer.faults();
        if (faults != null) {
            ctx.pipeline().addAfter(ctx.name(), null, faults.handlerFor(link.from.node()));
        }
    }

    private void admit(
            ChannelHandlerContext ctx, FrameLimits limits, ByteBudget budget, ChannelHandler next) {
        ChannelPipeline pipeline = ctx.pipeline();
        pipeline.get(FrameDecoder.class).admit(limits, budget);
        pipeline.addAfter(ctx.name(), null, next);
    }
}
