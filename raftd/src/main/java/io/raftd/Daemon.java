package io.raftd;

import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.raftd.budget.Pools;
import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitException;
import io.raftd.config.MemoryWarnings;
import io.raftd.disk.DiskThread;
import io.raftd.disk.PacedSnapshots;
import io.raftd.disk.SlowDiskDetector;
import io.raftd.etcd.EtcdApi;
import io.raftd.etcd.rpc.RpcApi;
import io.raftd.etcd.server.LazyRpcServer;
import io.raftd.host.OpenFiles;
import io.raftd.logging.DaemonThreads;
import io.raftd.memory.MemoryPlan;
import io.raftd.metrics.DurationBuckets;
import io.raftd.metrics.Histogram;
import io.raftd.monitoring.MonitoringPages;
import io.raftd.monitoring.NodeSample;
import io.raftd.monitoring.NodeTotals;
import io.raftd.names.EventType;
import io.raftd.node.LostFiles;
import io.raftd.node.Node;
import io.raftd.node.NodeOptions;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.Ports;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StorageFailure;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.wire.Barrier;
import io.raftd.protocol.wire.Request;
import io.raftd.raft.Settings;
import io.raftd.raft.model.ReplicaId;
import io.raftd.security.Caller;
import io.raftd.security.NodeTls;
import io.raftd.server.ClientService;
import io.raftd.server.LocalRequests;
import io.raftd.server.RequestDispatcher;
import io.raftd.server.RequestLimits;
import io.raftd.server.access.PasswordLogins;
import io.raftd.server.admin.ArchiveRequests;
import io.raftd.server.admin.StatusReport;
import io.raftd.server.events.ClockRecorder;
import io.raftd.server.events.DiskWarnings;
import io.raftd.server.events.EventJournal;
import io.raftd.server.events.EventLog;
import io.raftd.server.events.FileWarnings;
import io.raftd.server.events.QuorumRecorder;
import io.raftd.server.housekeeping.Housekeeping;
import io.raftd.server.store.StoreServices;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.Identity;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.journal.JournalDirectory;
import io.raftd.text.Advice;
import io.raftd.trace.WriteTracer;
import io.raftd.transport.AddressClaim;
import io.raftd.transport.HandshakeInfo;
import io.raftd.transport.Listener;
import io.raftd.transport.PeerLinks;
import io.raftd.transport.Sockets;
import io.raftd.work.RunningClock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assembles a running node from its parts, and closes them when {@link Shutdown} says so.
 *
 * <p>The event loop runs the sockets, the Raft core and the state machine. The Raft log, snapshots,
 * background tasks and the event journal each have a thread of their own. The event journal is the
 * node's on-disk history of events such as elections. This class is created and used on the event
 * loop, unless a method says otherwise.
 */
final class Daemon {
    private static final Logger log = LoggerFactory.getLogger(Daemon.class);

    private static final long CHECK_MS = 500;

    /** How long a stopping node waits for its event journal to be written. */
    private static final long JOURNAL_FLUSH_MS = 300;

    private final DaemonConfig config;
    private final EventLoop loop;
    private final Consumer<Throwable> fatal;
    private final DataDirectory storage;
    private final DiskThread disk;
    private final PeerLinks links;
    private final Node node;
    private final NodeLoop nodeLoop;
    private final Shutdown shutdown;
    private final ClientService clients;
    private final StoreServices services;
    private final RunningClock clock;
    private final EventJournal journal;
    private final Listener listener;
    private final OpenFiles files = OpenFiles.shared();
    private MemoryPlan memory = MemoryPlan.ofThisProcess();
    private final Pools pools = Pools.of(() -> memory, files.clients());
    private final LazyRpcServer etcd = new LazyRpcServer(this::etcdApi, pools);
    private final StatusReport report;
    private final DaemonMetrics metrics;
    private final RequestDispatcher requests;
    private final DurationBuckets commits = new DurationBuckets();
    private final AccessControl access;
    private final PasswordLogins logins;
    private final OperatorWarnings warnings;
    private final MonitoringPages pages;
    private final DiskWarnings diskWarnings;
    private final ClockRecorder clockRecorder;
    private final QuorumRecorder quorumRecorder;
    private final WriteTracer tracer;
    private final UpgradeGrace grace;
    private final MemberLimitsFile memberLimits;
    private final Housekeeping housekeeping;
    private final ArchiveRequests archive;
    private final String version;

    /** Describes the repairs that were made when the data directory was opened. */
    private final List<String> notes;

    /** The damage to a snapshot that this start has mended without an alarm, or "". */
    private final String mended;

    private final CompletableFuture<Void> stopped = new CompletableFuture<>();

    /** The node's latest term, for use by other threads. */
    private volatile long term;

    private volatile boolean repairing;

    /**
     * The storage and the settings that the node starts with.
     *
     * @param opened the opened data directory
     * @param state the state of its newest snapshot
     * @param events a second handle on the directory's files, used by the event journal's thread
     * @param settings the node's settings as text, one per line
     */
    record Start(
            DataDirectory.Opened opened,
            StateMachine state,
            DataFiles events,
            List<String> settings,
            String snapshotDamage) {
        /** Returns this start, which a damaged snapshot has preceded. */
        Start after(String damage) {
            return new Start(opened, state, events, settings, damage);
        }
    }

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
            Start start,
            Instruments instruments,
            Sockets sockets,
            String version,
            Consumer<Throwable> fatal) {
        DataDirectory.Opened opened = start.opened;
        loop = sockets.loop();
        clock = new RunningClock(loop.ticker().nanoTime());
        storage = opened.storage();
        this.config = config;
        journal = journal(start, fatal);
        BiConsumer<EventType, Map<String, @Nullable Object>> recorder =
                (type, values) -> journal.record(type, term, values);
        diskWarnings = new DiskWarnings(recorder);
        clockRecorder = new ClockRecorder(recorder);
        quorumRecorder =
                new QuorumRecorder(recorder, config.timing().electionTimeout().toMillis());
        this.fatal = cause -> fail(cause, fatal);
        disk = new DiskThread("raftd-disk", this.fatal);
        ExecutorService background =
                Executors.newSingleThreadExecutor(DaemonThreads.named("raftd-bg"));
        boolean member = opened.recovered().isMember();
        grace = new UpgradeGrace(config.data(), member, inDirectory(background));
        memberLimits = new MemberLimitsFile(config.data(), inDirectory(background));
        housekeeping = housekeeping(start, background);
        NodeOptions options = options(config, member, grace);
        int maxRequest = config.limits().maxRequest();
        Duration timeout = config.timing().electionTimeout();
        access = AccessControl.start(
                config,
                (type, fields) -> journal.record(type, term, fields),
                loop,
                this::answerOnLoop,
                this.fatal);
        NodeTls tls = access.tls();
        HandshakeInfo local = new HandshakeInfo(
                this::status,
                version,
                maxRequest,
                options.capabilities(),
                tls,
                this::rightsRevision);
        links = new PeerLinks(sockets, local, timeout.toMillis(), peerEvents(), this.fatal);
        InjectedFaults faults = instruments.faults();
        tracer = instrument(links, opened.recovered().self(), instruments);
        metrics = new DaemonMetrics(
                storage,
                links,
                instruments.fsyncs(),
                tls,
                tracer,
                this::electionDeadline,
                loop.ticker());
        tracer.onCommit(((LongConsumer) commits::record).andThen(metrics::markCommitted));
        DiskThread snapshots = new DiskThread("raftd-snapshots", this.fatal);
        services = storeServices();
        RightsRevisionFile rights = new RightsRevisionFile(config.data(), inDirectory(background));
        services.gate().remember(rights.read(), rights::save);
        logins = new PasswordLogins(
                services.gate(), access.passwords(), config.limits().tokenTtl());
        Ports ports = new Ports(
                tracer.timed(storage),
                new PacedSnapshots(
                        opened.storage().snapshots(), nanos -> pause(snapshots, nanos), disk::busy),
                links,
                start.state,
                disk,
                snapshots,
                new DiskThread("raftd-history", this.fatal),
                new DiskThread("raftd-past", this.fatal),
                this::complete,
                UUID::randomUUID,
                new EventLog().andThen(journal).andThen(metrics));
        node = new Node(
                opened.recovered(),
                options,
                new Random()::nextLong,
                ports,
                loop.ticker().nanoTime());
        node.observe(tracer);
        node.listen(new FileWarnings(recorder, config.data()));
        node.recall(memberLimits.limits());
        // What the autopilot mends wakes nobody up.
        mended = config.seeds().autopilot() ? start.snapshotDamage : "";
        node.recallDamage(mended.isEmpty() ? start.snapshotDamage : "");
        node.prioritize(config.leaderPriority());
        nodeLoop = new NodeLoop(loop, node, this::afterTurn, this.fatal);
        shutdown = new Shutdown(loop, node, nodeLoop, new Parts());
        report = new StatusReport(
                this::status,
                metrics,
                housekeeping,
                faults,
                version,
                services::status,
                pools,
                MemoryWarnings.of(config));
        archive = new ArchiveRequests(
                storage.archive(), new DiskThread("raftd-archive", this.fatal), this::answerOnLoop);
        requests = new RequestDispatcher(
                nodeLoop,
                report,
                node::featureLevels,
                services,
                faults,
                journal,
                archive,
                links::moved,
                access.passwords(),
                requestLimits(),
                metrics::markServed);
        clients =
                new ClientService(loop, this::status, local::welcome, requests, pools, this.fatal);
        Identity.Parent parent = storage.parent();
        AddressClaim claim = new AddressClaim(parent == null ? null : parent.cluster());
        listener = new Listener(sockets, local, links, nodeLoop, admission(config), claim);
        pages = instruments.pages();
        warnings = new OperatorWarnings(
                new SlowDiskDetector(instruments.fsyncs(), timeout), diskWarnings);
        this.version = version;
        notes = opened.notes();
    }

    /**
     * Creates and returns the tracer, which times the steps of each write. Also attaches the tracer
     * and any injected faults to the links to the peers.
     */
    private WriteTracer instrument(PeerLinks peers, ReplicaId self, Instruments instruments) {
        if (instruments.faults() != null) {
            peers.inject(instruments.faults().links());
        }
        WriteTracer made = new WriteTracer(
                self,
                loop.ticker()::nanoTime,
                config.timing().slowWrite(),
                (fields, inTerm) -> journal.record(EventType.SLOW_WRITE, inTerm, fields));
        peers.timeWith(made);
        return made;
    }

    private long rightsRevision() {
        return services.gate().rightsRevision();
    }

    private long electionDeadline() {
        return node.nextRaftTick();
    }

    /** Implements {@link ReadProbe}. Any thread may call this. */
    CompletableFuture<ErrorCode> tryRead(Duration timeout) {
        Request read = Request.newBuilder()
                .setBarrier(Barrier.getDefaultInstance())
                .setTimeoutMs((int) timeout.toMillis())
                .build();
        CompletableFuture<ErrorCode> result = new CompletableFuture<>();
        LocalRequests.Receiver receiver =
                (response, body) -> result.complete(ErrorCode.of(response.getCode()));
        loop.execute(() -> clients.local().barrier(Caller.NODE, read, false, receiver));
        return result;
    }

    private RpcApi etcdApi() {
        return new EtcdApi(
                node,
                clients.local(),
                links,
                services,
                logins,
                pages,
                new EtcdApi.Limits(requestLimits(), pools.watches()),
                loop,
                fatal);
    }

    private StoreServices storeServices() {
        return new StoreServices(
                query -> node.query(query),
                input -> nodeLoop.offer(input),
                this::status,
                () -> memory,
                () -> nodeLoop.requestAfterSockets());
    }

    private RequestLimits requestLimits() {
        return new RequestLimits(config.limits().maxRequest(), config.limits().maxTxnOps());
    }

    /** Returns the TLS layer, or null if the node does not use TLS. Any thread may call this. */
    @Nullable
    NodeTls tls() {
        return access.tls();
    }

    private Housekeeping housekeeping(Start start, ExecutorService background) {
        return new Housekeeping(
                config.housekeeping(),
                start.settings,
                background,
                inDirectory(background),
                this::answerOnLoop);
    }

    /** Returns an executor for writes to the data directory, which waits while that is lost. */
    private Executor inDirectory(Executor background) {
        return write -> background.execute(() -> {
            if (storage.isLost()) {
                loop.schedule(
                        () -> inDirectory(background).execute(write),
                        CHECK_MS,
                        TimeUnit.MILLISECONDS);
            } else {
                write.run();
            }
        });
    }

    private EventJournal journal(Start start, Consumer<Throwable> broken) {
        return new EventJournal(
                start.opened.recovered().self(),
                new JournalDirectory(start.events, JournalDirectory.Limits.DEFAULT),
                new DiskThread("raftd-events", broken),
                this::answerOnLoop,
                System::currentTimeMillis);
    }

    /**
     * Answers a client on the event loop. Answers are flushed only after a turn (one round of the
     * node's work), so this method also requests a turn.
     */
    private void answerOnLoop(Runnable answer) {
        loop.execute(() -> {
            answer.run();
            nodeLoop().request();
        });
    }

    private Listener.Admission admission(DaemonConfig config) {
        return new Listener.Admission(
                clients::connection,
                logins,
                access.audit(),
                pools.connections(),
                files.unidentified(),
                FrameLimits.request(config.limits().maxRequest()),
                Math.max(5000, 4 * config.timing().electionTimeout().toMillis()));
    }

    /**
     * Handles a fatal error. A storage failure is first recorded in the event journal. After a
     * brief wait for the journal to be written, the error is passed to {@code then}.
     */
    private void fail(Throwable cause, Consumer<Throwable> then) {
        if (cause instanceof StorageFailure failure) {
            diskWarnings.recordFault(
                    failure.kind().name().toLowerCase(Locale.ROOT), failure.getMessage());
        }
        journal.written()
                .orTimeout(JOURNAL_FLUSH_MS, TimeUnit.MILLISECONDS)
                .whenComplete((done, late) -> then.accept(cause));
    }

    private static Endpoint address(DaemonConfig config, boolean member) {
        Advice mismatch = member ? null : config.bootstrapMismatch();
        if (mismatch != null) {
            log.warn("{}", mismatch);
        }
        return config.address(member);
    }

    private NodeOptions options(DaemonConfig config, boolean member, UpgradeGrace grace) {
        Settings settings = Settings.of(
                config.timing().electionTimeout().toNanos(),
                config.timing().heartbeat().toNanos(),
                MemoryPlan.WINDOW,
                memory.logCache());
        return new NodeOptions(
                address(config, member).toString(),
                config.seeds().bootstrap(),
                settings,
                memory.pendingWrites(),
                config.limits().snapshots(),
                new PeerCapabilities(
                        PeerCapabilities.THIS_RELEASE.featureLevel(),
                        config.limits().state().maxBytes()),
                config.limits().state().withGrace(grace::isActive),
                config.seeds().autopilot(),
                config.seeds().join().stream().map(Endpoint::toString).toList());
    }

    /** Lets snapshots yield to the log, unless the disk needs one to make room. */
    private void pause(DiskThread snapshots, long nanos) {
        if (!storage.survey().plan().isLogTooLong()) {
            snapshots.pause(nanos);
        }
    }

    private void checkStatus() {
        // With long heartbeats, the turns alone would look like pauses.
        clock.advance(loop.ticker().nanoTime());
        housekeeping.observe(status());
        grace.observe(status().log(), status().machine().size());
        tracer.tick();
        requests.activity().sample();
        archive.prune();
        warnings.observe(node, loop.ticker().nanoTime());
        clockRecorder.observe(loop.ticker().nanoTime(), System.currentTimeMillis());
        quorumRecorder.observe(node, loop.ticker().nanoTime());
    }

    /** Binds the port, then connects to the peers and starts the node. */
    ChannelFuture open(DaemonConfig config) {
        notes.forEach(log::warn);
        MemoryWarnings.of(config).forEach(w -> log.warn(Advice.join(w.getProblem(), w.getNext())));
        if (config.etcd()) {
            listener.serveHttp(etcd::serve);
        }
        return listener.bind(config.bindAddress()).addListener(bound -> {
            if (bound.isSuccess()) {
                links.open();
                links.askToJoin(config.seeds().join());
                housekeeping.observe(status());
                journal.started(status(), version, notes);
                if (!mended.isEmpty()) {
                    diskWarnings.recordMended(mended);
                }
                nodeLoop.request();
                loop.scheduleWithFixedDelay(
                                this::checkStatus, CHECK_MS, CHECK_MS, TimeUnit.MILLISECONDS)
                        .addListener(ended -> fatal.accept(ended.cause()));
            }
        });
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

    NodeStatus status() {
        return node.status();
    }

    /**
     * Returns the node's current status and counters for monitoring. The fsync durations are a
     * parameter because the caller opens the data files and times their fsyncs.
     */
    NodeSample sample(DurationBuckets fsyncs) {
        return new NodeSample(
                report.status(),
                node.condition(),
                new NodeTotals(
                        metrics.leaderChanges(),
                        journal.droppedTotal(),
                        fsyncs,
                        commits,
                        requests.meters()));
    }

    private PeerLinks.LinkEvents peerEvents() {
        return new PeerLinks.LinkEvents() {
            @Override
            public void removed(String byWhom) {
                nodeLoop().offer(new Input.Removed(byWhom));
            }

            @Override
            public void gone(ReplicaId peer) {
                nodeLoop().offer(new Input.Gone(peer));
            }

            @Override
            public void met(ReplicaId peer, PeerCapabilities capabilities) {
                memberLimits.reported(peer, capabilities.maxStateBytes());
                nodeLoop().offer(new Input.Met(peer, capabilities));
            }
        };
    }

    private NodeLoop nodeLoop() {
        return nodeLoop;
    }

    private void complete(Input completed) {
        loop.execute(() -> nodeLoop.offer(completed));
    }

    private void afterTurn() {
        memory = new MemoryPlan(memory.heap(), node.reservedBytes());
        if (services.runTurn(clock.advance(loop.ticker().nanoTime()))) {
            nodeLoop.requestAfterSockets();
        }
        clients.flush();
        metrics.afterTurn();
        if (storage.survey().wasOutdated()) {
            archive.prune();
        }
        term = node.term();
        repairing = node.isRepairing();
        if (node.isRemoved()) {
            nodeLoop.stop();
            journal.record(EventType.REMOVED, term, Map.of());
            fatal.accept(ExitException.removed(config));
        }
        shutdown.afterTurn();
    }

    /**
     * Stops the node gracefully. The returned future completes once the storage is closed. Any
     * thread may call this method.
     */
    CompletableFuture<Void> stop() {
        loop.execute(shutdown::begin);
        return stopped;
    }

    /** See {@link Node#isRepairing}. Any thread may call this. */
    boolean isRepairing() {
        return repairing;
    }

    private final class Parts implements Shutdown.Parts {
        @Override
        public void stopAccepting() {
            journal.record(EventType.STOPPING, term, Map.of());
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
            LostFiles lost = status().alarms().lostFiles();
            if (lost.isBeyondRepair()) {
                log.error(
                        "{}",
                        Advice.of(
                                "stopping without a complete data directory: " + lost.text(),
                                "before you stop another node: raftctl doctor"));
            }
            clients.close();
            etcd.close();
            links.close();
            access.audit().flush();
            tracer.flush();
            journal.close();
            journal.written()
                    .orTimeout(JOURNAL_FLUSH_MS, TimeUnit.MILLISECONDS)
                    .whenComplete((done, late) -> disk.execute(() -> {
                        storage.close();
                        stopped.complete(null);
                    }));
        }
    }
}
