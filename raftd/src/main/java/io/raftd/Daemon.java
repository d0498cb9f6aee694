package io.raftd;

import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.raftd.assembly.NodeAssembly;
import io.raftd.assembly.NodeHost;
import io.raftd.assembly.NodeResources;
import io.raftd.assembly.NodeSetup;
import io.raftd.assembly.Shutdown;
import io.raftd.assembly.StoredData;
import io.raftd.capacity.MemoryPlan;
import io.raftd.capacity.clients.Pools;
import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitException;
import io.raftd.disk.DiskThread;
import io.raftd.disk.PacedSnapshots;
import io.raftd.etcd.EtcdApi;
import io.raftd.etcd.rpc.RpcApi;
import io.raftd.etcd.server.LazyRpcServer;
import io.raftd.host.OpenFiles;
import io.raftd.host.TlsMarker;
import io.raftd.logging.DaemonThreads;
import io.raftd.metrics.DurationBuckets;
import io.raftd.metrics.Histogram;
import io.raftd.monitoring.MonitoringPages;
import io.raftd.monitoring.NodeSample;
import io.raftd.names.EventType;
import io.raftd.node.LostFiles;
import io.raftd.node.Node;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.Ports;
import io.raftd.node.port.StorageFailure;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.wire.Barrier;
import io.raftd.protocol.wire.Request;
import io.raftd.raft.model.ReplicaId;
import io.raftd.security.Caller;
import io.raftd.security.NodeTls;
import io.raftd.server.ClientService;
import io.raftd.server.LocalRequests;
import io.raftd.server.RequestLimits;
import io.raftd.server.access.PasswordLogins;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.Identity;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.journal.JournalDirectory;
import io.raftd.transport.AddressClaim;
import io.raftd.transport.CopyCheck;
import io.raftd.transport.HandshakeInfo;
import io.raftd.transport.LinkFaults;
import io.raftd.transport.Listener;
import io.raftd.transport.PeerLinks;
import io.raftd.transport.SocketDialer;
import io.raftd.transport.Sockets;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node in a real process. A {@link NodeAssembly} has the parts that the daemon shares with
 * the simulator, and this class adds the threads, sockets and TLS. It closes them when a graceful
 * {@link Shutdown} has come that far.
 *
 * <p>The event loop runs the sockets, the Raft core and the state machine. This class is created
 * and used on it, unless a method says otherwise.
 */
final class Daemon {
    private static final Logger log = LoggerFactory.getLogger(Daemon.class);

    /** How long a stopping node waits for its event journal to be written. */
    private static final long JOURNAL_FLUSH_MS = 300;

    private final DaemonConfig config;
    private final EventLoop loop;
    private final Consumer<Throwable> fatal;
    private final DataDirectory storage;
    private final DataFiles files;
    private final DiskThread disk;
    private final DiskThread snapshots;
    private final AccessControl access;
    private final PeerLinks links;
    private final NodeAssembly assembly;
    private final Node node;
    private final NodeLoop nodeLoop;
    private final PasswordLogins logins;
    private final ClientService clients;
    private final LazyRpcServer etcd;

    /** Null until the first HTTP client connects. */
    private @Nullable EtcdApi etcdApi;

    private final Listener listener;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final CompletableFuture<Void> founded = new CompletableFuture<>();
    private volatile boolean repairing;
    private volatile LostFiles lostFiles = LostFiles.NONE;

    /**
     * The node's metrics and fault injection.
     *
     * @param fsyncs the durations of recent fsyncs, in ns
     * @param faults the injected faults, or null if fault injection is off
     */
    record Instruments(Histogram fsyncs, @Nullable InjectedFaults faults, MonitoringPages pages) {}

    /**
     * Creates the node. Any error that stops the node is passed to {@code fatal}, which may be
     * called on any thread.
     */
    Daemon(
            DaemonConfig config,
            StoredData stored,
            Instruments instruments,
            Sockets sockets,
            NodeSetup setup,
            Consumer<Throwable> fatal) {
        this.config = config;
        this.fatal = cause -> fail(cause, fatal);
        loop = sockets.loop();
        storage = stored.opened().storage();
        files = stored.files();
        disk = new DiskThread("raftd-disk", this.fatal);
        snapshots = new DiskThread("raftd-snapshots", this.fatal);
        Host host = new Host();
        access = AccessControl.start(config, this::record, loop, host::execute, this.fatal);
        HandshakeInfo local = new HandshakeInfo(
                this::status,
                setup.version(),
                config.limits().maxRequest(),
                setup.options().capabilities(),
                access.tls(),
                this::rightsRevision,
                host.random(Long.MAX_VALUE));
        long timeoutMs = config.timing().electionTimeout().toMillis();
        LinkFaults faults =
                instruments.faults() == null ? null : instruments.faults().links();
        SocketDialer dialer = new SocketDialer(
                sockets, InetAddress::getAllByName, access.tls(), faults, this.fatal);
        links = new PeerLinks(dialer, local, timeoutMs, host);

        assembly = new NodeAssembly(stored, setup, resources(stored, instruments, fatal), host);
        assembly.setZone(config.zone());
        node = assembly.node();
        nodeLoop = new NodeLoop(loop, node, assembly::beforeTurn, this::afterTurn, this.fatal);
        links.timeWith(assembly.tracer());

        Pools pools = assembly.pools();
        logins = new PasswordLogins(
                assembly.services().authorizer(),
                access.passwords(),
                config.limits().tokenTtl());
        clients = new ClientService(
                loop, this::status, local::welcome, assembly.requests(), pools, this.fatal);
        etcd = new LazyRpcServer(
                () -> etcdApi(instruments.pages(), setup.requests()), pools, this.fatal);
        Identity.Parent parent = storage.parent();
        AddressClaim claim = new AddressClaim(parent == null ? null : parent.cluster());
        listener = new Listener(dialer, links, nodeLoop, admission(), claim);
    }

    /**
     * Creates the node's worker threads. If the journal's thread fails, it cannot record that in
     * the journal, so its failure goes straight to {@code unrecorded}.
     */
    private NodeResources resources(
            StoredData stored, Instruments instruments, Consumer<Throwable> unrecorded) {
        NodeTls tls = access.tls();
        return new NodeResources(
                new NodeResources.Workers(
                        disk,
                        snapshots,
                        new DiskThread("raftd-history", fatal),
                        new DiskThread("raftd-past", fatal),
                        new DiskThread("raftd-events", unrecorded),
                        new DiskThread("raftd-archive", fatal),
                        Executors.newSingleThreadExecutor(DaemonThreads.named("raftd-bg"))),
                links,
                new JournalDirectory(
                        stored.files().forAnotherThread(), JournalDirectory.Limits.DEFAULT),
                instruments.fsyncs(),
                access.passwords(),
                tls == null ? null : tls::status,
                instruments.faults());
    }

    private void record(EventType type, Map<String, ?> fields) {
        assembly.recorder().record(type, fields);
    }

    private long rightsRevision() {
        return assembly.services().authorizer().rightsRevision();
    }

    /**
     * Tries a linearizable read for the {@link ReadProbe}, and returns its result. Any thread may
     * call this.
     */
    CompletableFuture<ErrorCode> tryRead(Duration timeout) {
        Request read = Request.newBuilder()
                .setBarrier(Barrier.getDefaultInstance())
                .setTimeoutMs((int) timeout.toMillis())
                .build();
        CompletableFuture<ErrorCode> result = new CompletableFuture<>();
        LocalRequests.Receiver receiver =
                (response, _) -> result.complete(ErrorCode.of(response.getCode()));
        LocalRequests local = clients.local();
        loop.execute(() -> local.barrier(Caller.NODE, local.self(), read, false, receiver));
        return result;
    }

    private RpcApi etcdApi(MonitoringPages pages, RequestLimits limits) {
        etcdApi = new EtcdApi(
                node,
                clients.local(),
                links,
                assembly.services(),
                logins,
                pages,
                new EtcdApi.Limits(limits, assembly.pools().watches()),
                loop,
                fatal);
        return etcdApi;
    }

    /** Returns the TLS layer, or null if the node does not use TLS. Any thread may call this. */
    @Nullable
    NodeTls tls() {
        return access.tls();
    }

    private Listener.Admission admission() {
        return new Listener.Admission(
                clients::connection,
                logins,
                access.audit(),
                assembly.pools().connections(),
                OpenFiles.shared().unidentified(),
                FrameLimits.request(config.limits().maxRequest()),
                Math.max(5000, 4 * config.timing().electionTimeout().toMillis()));
    }

    /**
     * Handles a fatal error. A storage failure is first recorded in the event journal. After a
     * brief wait for the journal to be written, the error is passed to {@code then}.
     */
    private void fail(Throwable cause, Consumer<Throwable> then) {
        if (cause instanceof StorageFailure failure) {
            assembly.recorder().failed(failure);
        }
        afterJournal(() -> then.accept(cause));
    }

    private void afterJournal(Runnable action) {
        assembly.recorder()
                .journal()
                .written()
                .orTimeout(JOURNAL_FLUSH_MS, TimeUnit.MILLISECONDS)
                .whenComplete((_, _) -> action.run());
    }

    /** Gives the peers the last events, which say why this node leaves, and closes the links. */
    private void leave(Runnable then) {
        assembly.recorder().journal().shared().close();
        afterJournal(() -> loop.execute(() -> {
            links.leave();
            then.run();
        }));
    }

    /**
     * Checks whether this node is a copy of one that runs elsewhere ({@link CopyCheck}). The future
     * completes when the node may {@link #open}.
     */
    CompletableFuture<Void> lookForOriginal() {
        CompletableFuture<Void> looked = new CompletableFuture<>();
        return CompletableFuture.runAsync(
                        () -> CopyCheck.run(
                                links,
                                config.listen().toString(),
                                listener::dismissAll,
                                () -> looked.complete(null)),
                        loop)
                .thenCompose(_ -> looked);
    }

    /** Binds the port, then connects to the peers and starts the node. */
    ChannelFuture open() {
        if (config.etcd()) {
            listener.serveHttp(etcd::serve);
        }
        return listener.bind(config.bindAddress()).addListener(bound -> {
            if (bound.isSuccess()) {
                links.open();
                links.askToJoin(config.seeds().join());
                assembly.start();
            }
        });
    }

    /**
     * Completes once the node is no longer about to form a cluster of its own. Any thread may call
     * this.
     */
    CompletableFuture<Void> founded() {
        return founded;
    }

    /** Changes the node's leader priority. Any thread may call this. */
    void prioritize(int priority) {
        loop.execute(() -> {
            if (status().leadership().priority() != priority) {
                log.info("leader priority reloaded: {}", priority);
                node.prioritize(priority);
            }
        });
    }

    /** Changes the zone that the node reports. Any thread may call this. */
    void setZone(String zone) {
        loop.execute(() -> assembly.setZone(zone));
    }

    NodeStatus status() {
        return node.status();
    }

    /** Returns the node's current figures for the metrics. */
    NodeSample sample(DurationBuckets fsyncs) {
        return assembly.sample(fsyncs, listener.refusal() != null);
    }

    private void afterTurn() {
        if (repairing && !node.isRepairing() && !storage.isLost()) {
            // The file that says that this node uses TLS may have been among the lost files.
            disk.execute(() -> TlsMarker.update(config, files));
        }
        repairing = node.isRepairing();
        lostFiles = node.lostFiles();
        assembly.afterTurn(clients::flush);
        if (etcdApi != null) {
            etcdApi.afterTurn();
        }
        if (!founded.isDone() && !node.isFoundingAlone()) {
            founded.complete(null);
        }
        if (node.isRemoved()) {
            nodeLoop.stop();
            leave(() -> fatal.accept(ExitException.removed(config)));
        }
    }

    /**
     * Stops the node gracefully. The returned future completes once the storage is closed. Any
     * thread may call this method.
     */
    CompletableFuture<Void> stop() {
        loop.execute(() -> assembly.stop(new Parts()));
        return stopped;
    }

    /**
     * Checks the node's files before a stop, and completes once they are intact or beyond repair.
     * Any thread may call this.
     */
    CompletableFuture<Void> checkFiles() {
        return CompletableFuture.supplyAsync(assembly::checkFiles, loop)
                .thenCompose(check -> check);
    }

    /**
     * Returns the files that the next start would lack, as of the last turn. Any thread may call
     * this.
     */
    LostFiles lostFiles() {
        return lostFiles;
    }

    /** Returns how many bytes of snapshots the node has written. Any thread may call this. */
    long snapshotBytes() {
        return storage.snapshotWrittenBytes();
    }

    /** Returns whether the node is rewriting lost files. Any thread may call this. */
    boolean isRepairing() {
        return repairing;
    }

    /** Connects the assembly with the event loop and the links, which are created before it. */
    private final class Host implements NodeHost, PeerLinks.LinkEvents {
        private final Random random = new Random();
        private final long heap = MemoryPlan.ofThisProcess().heap();

        @Override
        public boolean offer(Input input) {
            return nodeLoop.offer(input);
        }

        @Override
        public long nanoTime() {
            return loop.ticker().nanoTime();
        }

        @Override
        public long wallTimeMs() {
            return System.currentTimeMillis();
        }

        @Override
        public void execute(Runnable action) {
            loop.execute(() -> {
                action.run();
                nodeLoop.request();
            });
        }

        @Override
        public void schedule(Runnable action, long delayMs) {
            loop.schedule(action, delayMs, TimeUnit.MILLISECONDS).addListener(ended -> {
                if (!ended.isSuccess()) {
                    fatal.accept(ended.cause());
                }
            });
        }

        @Override
        public void requestTurn() {
            nodeLoop.requestAfterSockets();
        }

        @Override
        public long random(long bound) {
            return random.nextLong(bound);
        }

        @Override
        public UUID randomId() {
            return UUID.randomUUID();
        }

        @Override
        public MemoryPlan memory(long storedBytes) {
            return new MemoryPlan(heap, storedBytes);
        }

        @Override
        public Ports wrap(Ports ports) {
            return ports.with(
                    ports.storage(),
                    ports.repair(),
                    new PacedSnapshots(ports.snapshots(), this::pause, disk::busy, this::nanoTime),
                    ports.machine(),
                    ports.events());
        }

        /**
         * Pauses the writing of a snapshot in favour of the log, unless the log is too long for the
         * disk and needs that snapshot to shrink.
         */
        private void pause(long nanos) {
            if (!storage.survey().plan().isLogTooLong()) {
                snapshots.pause(nanos);
            }
        }

        @Override
        public void removed(String byWhom) {
            offer(new Input.Removed(byWhom));
        }

        @Override
        public void gone(ReplicaId peer) {
            offer(new Input.Gone(peer));
        }

        @Override
        public void met(ReplicaId peer, PeerCapabilities capabilities) {
            assembly.met(peer, capabilities);
        }
    }

    private final class Parts implements Shutdown.Parts {
        @Override
        public void stopAccepting() {

            listener.close();
            etcd.drain();
        }

        @Override
        public boolean isDrained() {
            return clients.writesWaiting() == 0 && !etcd.isBusy();
        }

        @Override
        public void close() {
            nodeLoop.stop();
            clients.close();
            etcd.close();
            access.audit().flush();
            assembly.tracer().flush();
            assembly.recorder().journal().close();
            leave(() -> disk.execute(() -> {
                storage.close();
                stopped.complete(null);
            }));
        }
    }
}
