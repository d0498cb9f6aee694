package io.raftd.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.unix.Errors;
import io.raftd.capacity.MemoryPlan;
import io.raftd.capacity.clients.Pool;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.BootstrapMessage.Application;
import io.raftd.node.port.Inbox;
import io.raftd.node.port.Input;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.wire.Hello;
import io.raftd.security.AuditTrail;
import io.raftd.security.Credentials;
import io.raftd.security.Logins;
import io.raftd.security.NodeTls;
import io.raftd.text.Advice;
import io.raftd.transport.accept.HttpClients;
import io.raftd.transport.accept.ProtocolDetector;
import io.raftd.transport.accept.UnidentifiedConnections;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections on the node's single port, and limits the number of connections. Peers,
 * clients and operators all use this port. A connection is "unidentified" until {@link Handshake}
 * has accepted its first frame, the HELLO.
 */
public final class Listener {
    /**
     * The errno for "address already in use". It has the same value on all Linux architectures that
     * Netty supports natively.
     */
    private static final int EADDRINUSE = 98;

    /** The upper limit for unidentified connections, however many files the process may open. */
    public static final int MAX_UNIDENTIFIED = 512;

    private static final Logger log = LoggerFactory.getLogger(Listener.class);

    /**
     * How many buffers of up to 64 KiB are read from one client before the other sockets and the
     * timers get their turn. With Netty's 16, a few clients that pipeline transactions hold up the
     * heartbeats while the node parses and checks several megabytes. A handler that counts its work
     * may allow more.
     */
    private static final int CLIENT_READS = 1;

    private static final WriteBufferWaterMark MARKS = new WriteBufferWaterMark(16 << 10, 64 << 10);

    /**
     * The limits and handlers for accepted connections.
     *
     * @param clients creates the handler that reads and writes the frames of a client connection
     * @param connections limits the client connections
     * @param maxUnidentified the maximum number of unidentified connections
     * @param requestLimits the size limits for a client's frames
     * @param silenceMs the read timeout of a peer connection. The timeout should be much longer
     *     than the keepalive interval.
     */
    public record Admission(
            Function<Credentials, ChannelHandler> clients,
            Logins logins,
            @Nullable AuditTrail audit,
            Pool connections,
            int maxUnidentified,
            FrameLimits requestLimits,
            long silenceMs) {}

    final HandshakeInfo local;
    final SocketDialer dialer;
    final PeerLinks links;
    final Inbox inbox;
    final Admission admission;
    final AddressClaim claim;
    final RejectHandler rejectHandler = new RejectHandler();
    final ByteBudget clientBudget = new ByteBudget(MemoryPlan.ofThisProcess().clientFrames());
    final ByteBudget peerBudget = new ByteBudget(MemoryPlan.ofThisProcess().peerFrames());

    final Relays relays;
    private final Sockets sockets;
    private final UnidentifiedConnections unidentified;
    private @Nullable Channel channel;
    private @Nullable HttpClients http;

    /** The connected clients, and whether each has sent a cluster id in its HELLO. */
    private final Map<Channel, Boolean> clients = new LinkedHashMap<>();

    /**
     * Creates a listener. The listener notifies {@code links} whenever a replica connects. This
     * lets {@code links} open the separate, outgoing connection that carries the replies to that
     * replica.
     */
    public Listener(
            SocketDialer dialer,
            PeerLinks links,
            Inbox inbox,
            Admission admission,
            AddressClaim claim) {
        this.dialer = dialer;
        sockets = dialer.sockets();
        local = links.local;
        this.links = links;
        this.inbox = inbox;
        this.admission = admission;
        this.claim = claim;
        links.learnClaimsFrom(() -> claim.stands(sockets.loop().ticker().nanoTime()));
        NodeTls tls = local.tls();
        unidentified = new UnidentifiedConnections(
                admission.maxUnidentified(),
                tls == null ? null : tls.handshakes(),
                sockets.loop().ticker());
        // A relayed connection takes a second file descriptor, from the node's reserve.
        int relayed =
                Math.min(Relays.MAX_CONNECTIONS, (int) admission.connections().limit() / 8);
        relays = new Relays(
                this, new RelaySlots(Math.max(1, relayed), sockets.loop().ticker()::nanoTime));
    }

    /**
     * Returns whether {@link #bind} failed because the address is in use. Without Netty's native
     * transport, no errno is available, so the error text is matched instead. The launcher script
     * sets the locale so that this text is in English.
     */
    public static boolean isAddressInUse(Throwable bindFailure) {
        return bindFailure instanceof Errors.NativeIoException e
                ? e.expectedErr() == -EADDRINUSE
                : String.valueOf(bindFailure.getMessage()).contains("already in use");
    }

    /**
     * Makes the listener accept HTTP connections too. An HTTP client sends no HELLO, so it is
     * treated like a client whose HELLO has no cluster id.
     */
    public void serveHttp(HttpClients receiver) {
        http = receiver;
    }

    /** Starts listening. The future fails with an IOException if the address cannot be bound. */
    public ChannelFuture bind(InetSocketAddress address) {
        ChannelFuture bound = sockets.server()
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, MARKS)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel accepted) {
                        accept(accepted);
                    }
                })
                .bind(address);
        channel = sockets.own(bound.channel());
        return bound;
    }

    /** Stops accepting connections. Existing connections stay open. */
    public void close() {
        if (channel != null) {
            channel.close();
        }
    }

    private void accept(Channel accepted) {
        unidentified.add(accepted);
        sockets.own(accepted)
                .pipeline()
                .addLast(new ProtocolDetector(
                        local.tls(), admission.audit(), http, this::admitHttpClient))
                .addLast(new FrameDecoder(FrameLimits.FIRST, clientBudget))
                .addLast(new FrameEncoder())
                .addLast(new Handshake(this))
                .addLast(rejectHandler);
    }

    /** Returns why clients that name no cluster are refused, or null. */
    public @Nullable Advice refusal() {
        return links.refusal() == null ? claimed() : links.refusal();
    }

    /** Returns the refusal that the claim of another cluster causes, or null. */
    @Nullable
    Advice claimed() {
        return claim.refusal(sockets.loop().ticker().nanoTime());
    }

    private @Nullable String admitHttpClient(Channel accepted, Credentials caller) {
        Advice why = refusal();
        if (why == null) {
            why = admitClient(accepted, admission.connections().account(caller), false);
        }
        return why == null ? null : why.toString();
    }

    /** Records that the connection has finished its handshake. */
    void identified(Channel accepted) {
        unidentified.remove(accepted);
    }

    /**
     * Uses the HELLO to detect that another cluster still counts this node as a member. In that
     * case, an empty node founds no cluster. Any other disconnects the clients that sent no cluster
     * id, because they may have meant the other cluster.
     */
    void onHello(Hello hello) {
        NodeStatus self = local.status().get();
        Application call = AddressClaim.asCall(hello, self);
        if (call != null) {
            inbox.offer(new Input.ReceivedBootstrap(call));
        } else if (claim.heard(hello, self, sockets.loop().ticker().nanoTime())) {
            dismiss(Objects.requireNonNull(claimed()), false);
        }
    }

    /** Disconnects all clients, because the node has turned out to be a copy. */
    public void dismissAll(Advice why) {
        dismiss(why, true);
    }

    private void dismiss(Advice why, boolean all) {
        log.warn("clients are refused: {}", why);
        Map.copyOf(clients).forEach((client, named) -> {
            if (named && !all) {
                return;
            }
            if (client.pipeline().get(FrameEncoder.class) == null) {
                client.close();
            } else {
                rejectHandler.refuse(client, ErrorCode.MISMATCH, why);
            }
        });
    }

    /**
     * Charges a client connection to the account. Returns null, or why there is no space for it.
     *
     * @param named whether the client's HELLO contained a cluster id
     */
    @Nullable
    Advice admitClient(Channel accepted, Pool.Account account, boolean named) {
        if (!account.takePlace(() -> UnidentifiedConnections.closeAtOnce(accepted))) {
            return account.refusal();
        }
        accepted.config()
                .<MaxMessagesRecvByteBufAllocator>getRecvByteBufAllocator()
                .maxMessagesPerRead(CLIENT_READS);
        clients.put(accepted, named);
        accepted.closeFuture().addListener(_ -> {
            account.leavePlace();
            clients.remove(accepted);
        });
        return null;
    }
}
