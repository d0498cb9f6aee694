package io.raftd.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.unix.Errors;
import io.raftd.node.Inbox;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.wire.Hello;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one port of a node. Peers, clients and operators come to it; {@link Handshake} tells them
 * apart.
 */
public final class Listener {
    /** Of Linux, on all its machines that Netty has a native library for. */
    private static final int EADDRINUSE = 98;

    /** As many connections that say nothing are kept, however many files may be open. */
    public static final int MAX_STRANGERS = 512;

    private static final Logger log = LoggerFactory.getLogger(Listener.class);
    private static final long WARNING_INTERVAL = TimeUnit.MINUTES.toNanos(1);
    private static final long CLIENT_BYTES = 64 << 20;
    private static final long PEER_BYTES = 256 << 20;
    private static final WriteBufferWaterMark MARKS = new WriteBufferWaterMark(16 << 10, 64 << 10);

    /**
     * Who may come in, and how.
     *
     * @param clients makes the handler of a client's connection: it gets that connection's frames
     *     and writes frames
     * @param maxClients connections at once
     * @param maxStrangers connections at once that have not said what they are for; one more makes
     *     the oldest of them go
     * @param requestLimits of a client's frames
     * @param silenceMs after which a connection of another node is closed; it should send a sign of
     *     life far more often
     */
    public record Admission(
            Supplier<ChannelHandler> clients,
            int maxClients,
            int maxStrangers,
            FrameLimits requestLimits,
            long silenceMs) {}

    final HandshakeInfo local;
    final PeerLinks links;
    final Inbox inbox;
    final Admission admission;
    final AddressClaim claim;
    final RejectHandler farewell = new RejectHandler();
    final ByteBudget clientBudget = new ByteBudget(CLIENT_BYTES);
    final ByteBudget peerBudget = new ByteBudget(PEER_BYTES);

    private final Sockets sockets;
    private final Set<Channel> strangers = new LinkedHashSet<>();
    private @Nullable Channel channel;
    private int clients;

    /** When it was last said that strangers had to go. */
    private @Nullable Long warnedAt;

    /** Clients that will do with whatever cluster this node belongs to. */
    private final Set<Channel> undecided = new LinkedHashSet<>();

    /** {@code links} are told of the replicas that come in, to answer them. */
    public Listener(
            Sockets sockets,
            HandshakeInfo local,
            PeerLinks links,
            Inbox inbox,
            Admission admission,
            AddressClaim claim) {
        this.sockets = sockets;
        this.local = local;
        this.links = links;
        this.inbox = inbox;
        this.admission = admission;
        this.claim = claim;
    }

    /**
     * Whether {@link #bind} failed because somebody else listens at the address. Without Netty's
     * native transport there are only the system's words, which the launcher keeps English.
     */
    public static boolean isAddressInUse(Throwable bindFailure) {
        return bindFailure instanceof Errors.NativeIoException e
                ? e.expectedErr() == -EADDRINUSE
                : String.valueOf(bindFailure.getMessage()).contains("already in use");
    }

    /** Fails with an IOException when the address cannot be had. */
    public ChannelFuture bind(InetSocketAddress address) {
        ChannelFuture bound = sockets.server()
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, MARKS)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel accepted) {
                        welcome(accepted);
                    }
                })
                .bind(address);
        channel = sockets.own(bound.channel());
        return bound;
    }

    /** No more connections; those that are here stay. */
    public void close() {
        if (channel != null) {
            channel.close();
        }
    }

    private void welcome(Channel accepted) {
        sockets.own(accepted)
                .pipeline()
                .addLast(new FrameDecoder(FrameLimits.FIRST, clientBudget))
                .addLast(new FrameEncoder())
                .addLast(new Handshake(this))
                .addLast(farewell);
        strangers.add(accepted);
        accepted.closeFuture().addListener(closed -> strangers.remove(accepted));
        if (strangers.size() > admission.maxStrangers()) {
            Iterator<Channel> oldest = strangers.iterator();
            Channel first = oldest.next();
            oldest.remove();
            first.close();
            warnOfStrangers();
        }
    }

    private void warnOfStrangers() {
        long now = System.nanoTime();
        if (warnedAt == null || now - warnedAt > WARNING_INTERVAL) {
            warnedAt = now;
            log.warn(
                    "Too many open files would follow: more than {} connections say nothing, and"
                            + " the oldest are closed",
                    admission.maxStrangers());
        }
    }

    /** The connection has said what it is for. */
    void known(Channel accepted) {
        strangers.remove(accepted);
    }

    /** Somebody says whom they call: clients have to go when another cluster claims this node. */
    void called(Hello hello) {
        if (claim.heard(hello, local.status().get(), System.nanoTime())) {
            String why = String.valueOf(claim.refusal());
            log.warn("clients are refused: {}", why);
            for (Channel client : List.copyOf(undecided)) {
                farewell.refuse(client, ErrorCode.MISMATCH, why);
            }
        }
    }

    /**
     * Counts a client's connection in until it closes; false when there are too many.
     *
     * @param named whether the client has named the cluster that it means
     */
    boolean admitClient(Channel accepted, boolean named) {
        if (clients >= admission.maxClients()) {
            return false;
        }
        clients++;
        if (!named) {
            undecided.add(accepted);
        }
        accepted.closeFuture().addListener(closed -> {
            clients--;
            undecided.remove(accepted);
        });
        return true;
    }
}
