package io.raftd.assembly;

import io.raftd.capacity.MemoryPlan;
import io.raftd.capacity.clients.Pools;
import io.raftd.capacity.work.RunningClock;
import io.raftd.metrics.DurationBuckets;
import io.raftd.monitoring.NodeSample;
import io.raftd.monitoring.NodeTotals;
import io.raftd.names.EventType;
import io.raftd.node.Node;
import io.raftd.node.NodeOptions;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.Ports;
import io.raftd.node.port.RecoveredState;
import io.raftd.raft.model.ReplicaId;
import io.raftd.server.RequestDispatcher;
import io.raftd.server.admin.ArchiveRequests;
import io.raftd.server.admin.SnapshotRequests;
import io.raftd.server.admin.StatusReport;
import io.raftd.server.events.EventLog;
import io.raftd.server.events.FileWarnings;
import io.raftd.server.housekeeping.Housekeeping;
import io.raftd.server.store.StoreServices;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.Identity;
import io.raftd.storage.snapshot.SnapshotHeader;
import io.raftd.trace.WriteTracer;
import io.raftd.transport.PeerNetwork;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Node} with all that belongs to it: the services for clients, the event journal, the
 * archive and the metrics. Create and use it on the event loop, unless a method says otherwise.
 */
public final class NodeAssembly {
    private static final long CHECK_MS = 500;

    /** While the log does not grow, only every so many checks measure the disk and prune it. */
    private static final int IDLE_CHECKS = 4;

    private final NodeHost host;
    private final PeerNetwork network;
    private final DataDirectory storage;
    private final Executor background;
    private final RunningClock clock;
    private final NodeRecorder recorder;
    private final MemberLimitsFile memberLimits;
    private final Housekeeping housekeeping;
    private final WriteTracer tracer;
    private final NodeGauges metrics;
    private final DurationBuckets commits = new DurationBuckets();
    private final Node node;
    private final StoreServices services;
    private final Pools pools;
    private final ArchiveRequests archive;
    private final StatusReport report;
    private final RequestDispatcher requests;
    private MemoryPlan memory;
    private long prunedAtIndex = -1;
    private int idleChecks;
    private @Nullable Shutdown shutdown;
    private @Nullable CompletableFuture<Void> fileCheck;

    public NodeAssembly(
            StoredData stored, NodeSetup setup, NodeResources resources, NodeHost host) {
        RecoveredState recovered = stored.opened().recovered();
        this.host = host;
        network = resources.network();
        storage = stored.opened().storage();
        background = resources.workers().background();
        memory = host.memory(0);
        clock = new RunningClock(host.nanoTime());
        recorder = new NodeRecorder(stored, setup, resources, host);
        memberLimits = new MemberLimitsFile(stored.files(), this::writeLater);
        housekeeping = new Housekeeping(
                setup.housekeeping(), setup.self(), background, this::writeLater, host::execute);
        tracer = new WriteTracer(
                recovered.self(),
                host::nanoTime,
                setup.slowWrite(),
                (fields, term) -> recorder.journal().record(EventType.SLOW_WRITE, term, fields));
        metrics = new NodeGauges(
                storage, resources, tracer, recorder.journal().trouble(), this::node, host);
        tracer.onCommit(((LongConsumer) commits::record).andThen(metrics::markCommitted));
        node = createNode(stored, setup, resources);

        services =
                new StoreServices(node::query, host, node::status, () -> memory, host::requestTurn);
        services.authorizer().followMembers(node::configuration);
        RightsRevisionFile rights = new RightsRevisionFile(stored.files(), this::writeLater);
        services.authorizer().remember(rights.read(), rights::save);
        pools = Pools.of(() -> memory, setup.maxClients(), resources.tls() != null);
        archive = new ArchiveRequests(
                storage.archive(), resources.workers().archive(), host::execute);
        report = new StatusReport(
                node::status,
                metrics,
                housekeeping,
                resources.faults(),
                setup.version(),
                services::status,
                pools,
                setup.memoryWarnings(),
                setup.fileSystem());
        Identity.Parent parent = storage.parent();
        if (parent != null) {
            report.setParentCluster(parent.cluster());
        }
        requests = createDispatcher(setup, resources);
    }

    private Node createNode(StoredData stored, NodeSetup setup, NodeResources resources) {
        NodeResources.Workers workers = resources.workers();
        Ports ports = new Ports(
                tracer.timed(storage),
                storage,
                storage,
                storage.snapshots(),
                resources.network(),
                stored.state(),
                workers.disk(),
                workers.snapshots(),
                workers.historyWrites(),
                workers.historyReads(),
                completed -> host.execute(() -> host.offer(completed)),
                host::randomId,
                new EventLog().andThen(recorder.journal()).andThen(metrics));
        NodeOptions options = setup.options();
        Node made = new Node(
                stored.opened().recovered(),
                options,
                host::random,
                host.wrap(ports),
                host.nanoTime());
        made.observe(tracer);
        made.listen(new FileWarnings(recorder::record, setup.housekeeping().data()));
        made.recall(memberLimits.reports());
        // What the autopilot mends wakes nobody up.
        made.recallDamage(options.autopilot() ? "" : stored.snapshotDamage());
        made.prioritize(setup.priority());
        return made;
    }

    private RequestDispatcher createDispatcher(NodeSetup setup, NodeResources resources) {
        return new RequestDispatcher(
                host,
                report,
                services,
                resources.faults(),
                recorder.journal(),
                archive,
                new SnapshotRequests(snapshot -> setup.housekeeping()
                        .data()
                        .resolve(SnapshotHeader.file(snapshot.index(), snapshot.term()))),
                resources.network()::moved,
                resources.passwords(),
                setup.requests(),
                metrics::markServed);
    }

    /** Runs a write to the data directory in the background. It waits while that is lost. */
    private void writeLater(Runnable write) {
        background.execute(() -> {
            if (storage.isLost()) {
                host.schedule(() -> writeLater(write), CHECK_MS);
            } else {
                write.run();
            }
        });
    }

    /** Records the start, and begins the turns and the periodic checks. */
    public void start() {
        housekeeping.observe(node.status(), network.isCopy());
        recorder.started(node.status(), host.nanoTime(), host.wallTimeMs());
        host.requestTurn();
        host.schedule(this::check, CHECK_MS);
    }

    private void check() {
        // With long heartbeats, the turns alone would look like pauses.
        clock.advance(host.nanoTime());
        NodeStatus status = node.status();
        housekeeping.observe(status, network.isCopy());
        tracer.tick();
        requests.activity().sample();
        if (status.log().lastIndex() != prunedAtIndex || ++idleChecks == IDLE_CHECKS) {
            prunedAtIndex = status.log().lastIndex();
            idleChecks = 0;
            archive.prune(host.wallTimeMs());
        }
        recorder.check(node, status, host.nanoTime(), host.wallTimeMs());
        host.schedule(this::check, CHECK_MS);
    }

    /** Call this before each turn of the node. */
    public void beforeTurn() {
        services.scheduler().expectTurn();
    }

    /** Serves reads and watches, and goes on with a stop. Call this after each turn of the node. */
    public void afterTurn(Runnable sendAnswers) {
        memory = host.memory(node.reservedBytes());
        if (services.runTurn(clock.advance(host.nanoTime()))) {
            host.requestTurn();
        }
        sendAnswers.run();
        metrics.afterTurn();
        if (storage.survey().wasOutdated()) {
            archive.prune(host.wallTimeMs());
        }
        recorder.afterTurn(node);
        if (fileCheck != null && node.canStop()) {
            fileCheck.complete(null);
            fileCheck = null;
        }
        if (shutdown != null) {
            shutdown.afterTurn();
        }
    }

    /** Checks and repairs the files as a stop does, while the node goes on serving. */
    public CompletableFuture<Void> checkFiles() {
        node.checkFilesBeforeStop();
        host.requestTurn();
        fileCheck = Objects.requireNonNullElseGet(fileCheck, CompletableFuture::new);
        return fileCheck;
    }

    /** Begins a graceful stop, unless one is under way. */
    public void stop(Shutdown.Parts parts) {
        if (shutdown == null) {
            recorder.record(EventType.STOPPING, Map.of());
            shutdown = new Shutdown(node, host, parts);
            shutdown.begin();
        }
    }

    /** Sets the zone in the node's status. An empty string means none. */
    public void setZone(String zone) {
        report.setZone(zone);
    }

    /** Takes what a member has announced in a handshake. */
    public void met(ReplicaId peer, PeerCapabilities capabilities) {
        memberLimits.reported(peer, capabilities.maxStateBytes());
        host.offer(new Input.Met(peer, capabilities));
    }

    /**
     * Returns the status and the counters for monitoring. The owner of the files times the fsyncs.
     */
    public NodeSample sample(DurationBuckets fsyncs, boolean refusesClients) {
        return new NodeSample(
                report.status(),
                node.condition(),
                node.checkpoint(),
                new NodeTotals(
                        metrics.leaderChanges(),
                        recorder.journal().droppedTotal(),
                        fsyncs,
                        commits,
                        requests.meters()),
                refusesClients);
    }

    public Node node() {
        return node;
    }

    public StoreServices services() {
        return services;
    }

    public RequestDispatcher requests() {
        return requests;
    }

    public Pools pools() {
        return pools;
    }

    public WriteTracer tracer() {
        return tracer;
    }

    /** Any thread may call this. */
    public NodeRecorder recorder() {
        return recorder;
    }
}
