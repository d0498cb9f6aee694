package io.raftd.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import io.raftd.capacity.clients.Pool;
import io.raftd.kv.KeyValueStore;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.PeerHealth;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameLimits;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.security.LoginQueue;
import io.raftd.security.NodeTls;
import io.raftd.security.Passwords;
import io.raftd.server.access.Authorizer;
import io.raftd.server.access.PasswordLogins;
import io.raftd.text.LinkProblem;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assertions;

/**
 * A node with real networking but no Raft core. It listens on a loopback port and connects to its
 * peers. It records all inputs and connection events, so that tests can check them.
 */
final class TestNode implements AutoCloseable {
    static final int MAX_CLIENTS = 3;
    static final PeerCapabilities CAPABILITIES = new PeerCapabilities(1, 1 << 30);

    /** With this value, a link times out after one second of silence. */
    private static final long ELECTION_TIMEOUT_MS = 200;

    private static final AtomicLong PROCESSES = new AtomicLong();

    final List<Input> received = new CopyOnWriteArrayList<>();
    /** For each report of a partly received message, the sender of that message. */
    final List<ReplicaId> receiving = new CopyOnWriteArrayList<>();

    /** The peers that have reported this node's removal. */
    final List<String> removed = new CopyOnWriteArrayList<>();

    /** For each visit of the event loop to a client, the number of frames that it read. */
    final List<Integer> framesInOneRead = new CopyOnWriteArrayList<>();

    final List<ReplicaId> gone = new CopyOnWriteArrayList<>();
    final List<Input.Met> met = new CopyOnWriteArrayList<>();

    volatile NameLookups.Resolver names = InetAddress::getAllByName;

    /** What a peer has last reported. */
    volatile @Nullable PeerHealth health;

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    final Sockets sockets = Sockets.open(task -> new Thread(task, "test-loop"));
    final PeerLinks links;
    private final LinkFaults faults = new LinkFaults();
    final ReplicaId self;
    private final AtomicReference<@Nullable UUID> cluster = new AtomicReference<>();
    private volatile int featureLevel = 1;
    private volatile @Nullable ReplicaId leader = SampleMessages.N1;
    private volatile @Nullable Configuration configuration;
    private volatile Removal removal = new Removal(1, List.of());

    final Listener listener;
    private final InetSocketAddress address;

    /** The address that this node announces in handshakes. */
    private volatile String announced;

    /** The replicas removed by the configuration at {@code index}. */
    private record Removal(long index, List<ReplicaId> removed) {}

    private PeerLinks.LinkEvents events() {
        return new PeerLinks.LinkEvents() {
            @Override
            public void removed(String byWhom) {
                removed.add(byWhom);
            }

            @Override
            public void gone(ReplicaId peer) {
                gone.add(peer);
            }

            @Override
            public void met(ReplicaId peer, PeerCapabilities capabilities) {
                met.add(new Input.Met(peer, capabilities));
            }
        };
    }

    TestNode(ReplicaId self, @Nullable UUID cluster, int port) {
        this(self, cluster, port, ELECTION_TIMEOUT_MS);
    }

    TestNode(ReplicaId self, @Nullable UUID cluster, int port, long electionTimeoutMs) {
        this(self, cluster, port, electionTimeoutMs, null);
    }

    TestNode(
            ReplicaId self,
            @Nullable UUID cluster,
            int port,
            long electionTimeoutMs,
            @Nullable NodeTls tls) {
        this(self, cluster, port, electionTimeoutMs, tls, CAPABILITIES);
    }

    TestNode(
            ReplicaId self,
            @Nullable UUID cluster,
            int port,
            long electionTimeoutMs,
            @Nullable NodeTls tls,
            PeerCapabilities own) {
        this(self, cluster, port, electionTimeoutMs, tls, own, "test");
    }

    /** Creates a node that announces another release. */
    TestNode(ReplicaId self, UUID cluster, String version) {
        this(self, cluster, 0, 60_000, null, CAPABILITIES, version);
    }

    private TestNode(
            ReplicaId self,
            @Nullable UUID cluster,
            int port,
            long electionTimeoutMs,
            @Nullable NodeTls tls,
            PeerCapabilities own,
            String version) {
        this.self = self;
        this.cluster.set(cluster);
        announced = "127.0.0.1:" + port;
        HandshakeInfo local = new HandshakeInfo(
                this::status, version, 1 << 20, own, tls, () -> 0, PROCESSES.incrementAndGet());
        SocketDialer dialer =
                new SocketDialer(sockets, host -> names.resolve(host), tls, faults, failures::add);
        links = onLoop(() -> new PeerLinks(dialer, local, electionTimeoutMs, events()));
        listener = new Listener(
                dialer,
                links,
                this::take,
                new Listener.Admission(
                        caller -> new Echo(),
                        new PasswordLogins(
                                new Authorizer(
                                        new KeyValueStore()::query,
                                        input -> false,
                                        Assertions::fail),
                                new Passwords(new LoginQueue(
                                        List.of(Runnable::run), (action, ms) -> action.run())),
                                Duration.ZERO),
                        null,
                        Pool.ofCount("connections", MAX_CLIENTS),
                        Listener.MAX_UNIDENTIFIED,
                        FrameLimits.request(1 << 20),
                        5 * electionTimeoutMs),
                new AddressClaim(null));
        Channel bound = bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .syncUninterruptibly()
                .channel();
        address = (InetSocketAddress) bound.localAddress();
        announced = member().address();
        onLoop(() -> {
            links.open();
            return true;
        });
    }

    private boolean take(Input input) {
        if (input instanceof Input.Reported r) {
            health = r.health();
            return true;
        }
        return input instanceof Input.Receiving r ? receiving.add(r.from()) : received.add(input);
    }

    /** Replaces the sample configuration. The node opens no links to these members. */
    void configure(Configuration members) {
        configuration = members;
    }

    /** Takes effect only after {@link #configure}. */
    void loseLeader() {
        leader = null;
    }

    void advertise(String other) {
        announced = other;
    }

    private NodeStatus status() {
        Configuration configured = configuration;
        if (configured != null) {
            return SampleMessages.status(
                    self, announced, SampleMessages.CLUSTER, 1, configured, leader);
        }
        Removal r = removal;
        return SampleMessages.status(
                self, announced, cluster.get(), r.index, r.removed, featureLevel);
    }

    ChannelFuture bind(InetSocketAddress at) {
        return listener.bind(at);
    }

    /** A client handler that echoes frames and drops everything else. */
    private final class Echo extends ChannelInboundHandlerAdapter {
        private int frames;

        @Override
        public void channelReadComplete(ChannelHandlerContext ctx) {
            framesInOneRead.add(frames);
            frames = 0;
            ctx.fireChannelReadComplete();
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object msg) {
            if (msg instanceof Frame) {
                frames++;
                ctx.writeAndFlush(msg);
            } else {
                ReferenceCountUtil.release(msg);
            }
        }
    }

    InetSocketAddress address() {
        return address;
    }

    Member member() {
        return new Member(self, "127.0.0.1:" + address.getPort());
    }

    void join(UUID id) {
        cluster.set(id);
    }

    /** Marks {@code replica} as removed in the current configuration. */
    void remove(ReplicaId replica, boolean committed) {
        removal = new Removal(committed ? 1 : 2, List.of(replica));
    }

    /** Sets the cluster's committed feature level, which every peer's release must support. */
    void raise(int level) {
        featureLevel = level;
    }

    void connect(Member... peers) {
        onLoop(() -> {
            links.connect(List.of(peers));
            return true;
        });
    }

    /** Lets the timer of the links tick ahead of time. */
    void tick(int times) {
        onLoop(() -> {
            for (int i = 0; i < times; i++) {
                links.tick();
            }
            return true;
        });
    }

    /** Resends the message until the other node receives a new input. */
    void sendUntilReceived(Message message, TestNode to) {
        int before = to.received.size();
        await().atMost(Duration.ofSeconds(20)).until(() -> {
            send(message);
            return to.received.size() > before;
        });
    }

    void send(Message message) {
        onLoop(() -> {
            links.send(message);
            links.flush();
            return true;
        });
    }

    /**
     * Overrides a peer's configured address. Returns null on success. Otherwise returns the reason
     * why {@link PeerLinks#moved} rejected the new address.
     */
    @Nullable
    String moved(ReplicaId replica, String address) {
        return onLoop(() -> Optional.ofNullable(links.moved(replica, address))).orElse(null);
    }

    List<Member> elsewhere() {
        return onLoop(links::elsewhere);
    }

    Map<ReplicaId, Long> roundTripsUs() {
        return onLoop(links::roundTripsUs);
    }

    List<String> problems() {
        return onLoop(
                () -> links.problems().values().stream().map(LinkProblem::cause).toList());
    }

    /** Injects a fault on the link to a peer. A null fault heals the link. */
    void fault(String peer, LinkFaults.@Nullable Fault fault) {
        onLoop(() -> {
            faults.put(fault == null ? Map.of() : Map.of(peer, fault));
            return true;
        });
    }

    <T> T onLoop(Callable<T> task) {
        return sockets.loop().submit(task).syncUninterruptibly().getNow();
    }

    @Override
    public void close() {
        onLoop(() -> {
            links.close();
            listener.close();
            return true;
        });

        sockets.close().syncUninterruptibly();
        assertThat(failures).isEmpty();
    }
}
