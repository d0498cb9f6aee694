package io.raftd.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.raftd.assembly.NodeAssembly;
import io.raftd.assembly.NodeHost;
import io.raftd.assembly.NodeResources;
import io.raftd.assembly.NodeSetup;
import io.raftd.assembly.Shutdown;
import io.raftd.assembly.StoredData;
import io.raftd.capacity.MemoryPlan;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.metrics.Histogram;
import io.raftd.names.MemberState;
import io.raftd.node.LostFiles;
import io.raftd.node.Node;
import io.raftd.node.NodeCondition;
import io.raftd.node.NodeOptions;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.Ports;
import io.raftd.node.port.RecoveredState;
import io.raftd.node.port.StorageFailure;
import io.raftd.protocol.Endpoint;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.TransferCause;
import io.raftd.read.KeySource;
import io.raftd.read.Reader;
import io.raftd.read.Walk;
import io.raftd.security.LoginQueue;
import io.raftd.security.Passwords;
import io.raftd.server.RequestLimits;
import io.raftd.server.housekeeping.Housekeeping;
import io.raftd.server.housekeeping.SelfReport;
import io.raftd.server.store.StoreServices;
import io.raftd.storage.DataDirectory;
import io.raftd.transport.CopyCheck;
import io.raftd.transport.HandshakeInfo;
import io.raftd.transport.PeerLinks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One simulated raftd process, from its start to its exit or crash. It connects a
 * {@link NodeAssembly} to the simulated disk and network. It also schedules the iterations of the
 * node's event loop, which are called turns.
 */
final class Incarnation implements NodeHost {
    private static final int READ_BYTES = 1 << 20;
    private static final int MAX_IDLE_TURNS = 50;

    private final SimNode machine;
    private final Simulator world;
    private final SeededRandom random;
    private final SeededRandom coreRandom;
    private final SeededRandom ids;
    private final DataDirectory storage;
    private final SimDisk disk;

    /** All threads but the event loop and the log's. */
    private final List<SimDisk> background = new ArrayList<>();

    private final SimWire wire;

    /** Takes the place of the wire in runs with an operator. */
    private final @Nullable SimSockets sockets;

    private final Invariants.Watched watched;
    private final RecoveredState recovered;
    private final NodeAssembly assembly;
    private final Node node;
    private final @Nullable SimServer server;

    private final ServiceBounds bounds;
    private final List<Runnable> answers = new ArrayList<>();

    /** The timers that came due while the process was paused. */
    private final List<Runnable> overdue = new ArrayList<>();

    /**
     * The highest feature level that each peer supports, as announced to this process. A feature
     * level is a version number for replicated data.
     */
    private @Nullable NodeStatus status;

    /** The time for an fsync of so many bytes, and what the running job has taken of it. */
    private LongUnaryOperator diskTime = bytes -> 0;

    private long jobTime;
    private boolean listening;
    private boolean dead;
    private boolean hadDiskFault;
    private boolean stopping;
    private boolean turnPlanned;
    private long wakeAt = Long.MAX_VALUE;
    private boolean hadInput;
    private int idleTurns;

    /** Recovers the data directory, or throws {@link StorageFailure} if that fails. */
    Incarnation(SimNode machine, Simulator world, SeededRandom random) {
        this.machine = machine;
        this.world = world;
        this.random = random;
        coreRandom = random.fork("core");
        ids = random.fork("ids");
        noteDiskFault();
        StoredData stored = StoredData.open(machine.files(), storageOptions());
        storage = stored.opened().storage();
        recovered = stored.opened().recovered();
        watched = world.invariants().watch(recovered.self());
        if (!world.isCopy()) {
            check(stored);
        }

        disk = new SimDisk(world.events(), random.fork("disk"), machine.files(), machine::died);
        wire = new SimWire(world, machine);
        NodeSetup setup = setup();
        HandshakeInfo handshake = new HandshakeInfo(
                this::currentStatus,
                setup.version(),
                setup.requests().maxBytes(),
                machine.capabilities(),
                null,
                () -> 0,
                random.fork("process").bits());
        sockets = world.isOperated()
                ? new SimSockets(world, machine, this, handshake, random.fork("sockets"))
                : null;
        assembly = new NodeAssembly(stored, setup, resources(), this);
        node = assembly.node();
        bounds = new ServiceBounds(machine.id(), assembly.services());
        server = world.isOperated() ? new SimServer(world, this, assembly, handshake) : null;
        latency(machine.diskLatency());
    }

    private StoredData.Options storageOptions() {
        return new StoredData.Options(
                machine.id(),
                machine.commandLine().hasAutopilot(),
                world.storageOptions(),
                ServiceBounds.STORE,
                world.coordination().history().options(machine, thread("flush")),
                random.fork("disk id")::uuid);
    }

    /** Checks what the start has found against what the node had made durable. */
    private void check(StoredData stored) {
        List<Entry> log = read(stored.opened());
        if (recovered.snapshot() != null) {
            MixedReleases.stored(machine, recovered.snapshot().point().configuration());
        }
        MixedReleases.stored(machine, log);
        if (recovered.damage() == null) {
            watched.durableState().recovered(recovered, log);
        }
        watched.restarted(recovered.snapshot(), stored.state().digest());
    }

    private NodeSetup setup() {
        NodeOptions options = new NodeOptions(
                machine.commandLine().advertised(),
                machine.commandLine().advertised(),
                machine.commandLine().bootstrap(),
                world.settings(),
                world.plan().sizes().inbox(),
                world.plan().snapshots(),
                machine.capabilities(),
                machine.budget(),
                machine.commandLine().hasAutopilot(),
                machine.commandLine().seeds(),
                // Only the autopilot's calls reach an empty node in the simulated network.
                !machine.commandLine().hasAutopilot());
        return new NodeSetup(
                options,
                machine.priority(),
                "simulated",
                new RequestLimits(1 << 20, Transaction.MAX_OPERATIONS),
                1000,
                Duration.ofMillis(100),
                new Housekeeping.Options(Path.of("no-data"), Duration.ZERO, null),
                SelfReport.EMPTY,
                List.of(),
                "");
    }

    private NodeResources resources() {
        Histogram fsyncs = new Histogram(10 * SimPlan.SECOND);
        disk.timeWith(ns -> fsyncs.record(nanoTime(), ns));
        return new NodeResources(
                new NodeResources.Workers(
                        disk,
                        thread("snapshots"),
                        thread("history"),
                        thread("past"),
                        thread("events"),
                        thread("archive"),
                        thread("background")),
                sockets == null ? wire : sockets.links(),
                machine.journal(),
                fsyncs,
                new Passwords(new LoginQueue(List.of(Runnable::run), this::schedule)),
                null,
                null);
    }

    private SimDisk thread(String name) {
        SimDisk thread =
                new SimDisk(world.events(), random.fork(name), machine.files(), machine::died);
        // If the start fails, no job must run.
        thread.pause();
        background.add(thread);
        return thread;
    }

    void start() {
        background.forEach(SimDisk::resume);
        if (sockets == null) {
            assembly.start();
        } else {
            CopyCheck.run(
                    sockets.links(),
                    machine.address(),
                    advice -> machine.note(advice.toString()),
                    this::listen);
        }
    }

    private void listen() {
        listening = true;
        PeerLinks links = sockets().links();
        links.open();
        links.askToJoin(
                machine.commandLine().join().stream().map(Endpoint::parse).toList());
        assembly.start();
    }

    @Override
    public Ports wrap(Ports ports) {
        if (world.isCopy()) {
            return ports;
        }
        WatchedStorage storage = new WatchedStorage(
                ports.storage(),
                ports.repair(),
                watched.durableState(),
                world.timeline(),
                machine,
                bytes -> jobTime += diskTime.applyAsLong(bytes));
        return ports.with(
                storage,
                storage,
                new WatchedSnapshots(ports.snapshots(), watched.durableState(), world),
                new WatchedStore(
                        (KeyValueStore) ports.machine(),
                        watched,
                        world.coordination(),
                        machine.release() == MixedReleases.NEW),
                ports.events().andThen(this::decided));
    }

    @Override
    public long wallTimeMs() {
        return machine.clocks().wallTimeMs();
    }

    @Override
    public void schedule(Runnable action, long delayMs) {
        world.events().after(delayMs * SimPlan.MILLISECOND, () -> whenAwake(action));
    }

    /** Runs the action once the process runs, unless it ends before. */
    void whenAwake(Runnable action) {
        if (dead) {
            return;
        }
        if (machine.isPaused()) {
            overdue.add(action);
        } else {
            action.run();
        }
    }

    @Override
    public long random(long bound) {
        return coreRandom.applyAsLong(bound);
    }

    @Override
    public UUID randomId() {
        return ids.uuid();
    }

    @Override
    public MemoryPlan memory(long storedBytes) {
        return ServiceBounds.PLAN;
    }

    @Nullable
    SimServer server() {
        return listening ? server : null;
    }

    boolean isAlive() {
        return !dead && machine.process() == this;
    }

    void prioritize(int priority) {
        node.prioritize(priority);
    }

    private static List<Entry> read(DataDirectory.Opened opened) {
        List<Entry> log = new ArrayList<>();
        LogSummary stored = opened.recovered().log();
        for (long next = stored.firstIndex(); next <= stored.lastIndex(); ) {
            log.addAll(opened.storage().read(next, READ_BYTES));
            next = log.getLast().index() + 1;
        }
        return log;
    }

    StoreServices services() {
        return assembly.services();
    }

    ServiceBounds bounds() {
        return bounds;
    }

    /** Reads the keys under a prefix at once, from a view of the newest revision. */
    List<Item> scan(String prefix) {
        List<Item> items = new ArrayList<>();
        try (Reader reader = services().readers().open(loss -> {})) {
            KeyRange range = KeyRange.prefix(prefix.getBytes(UTF_8));
            Walk<Item> walk =
                    KeySource.at(reader, reader.revision(), range).keys().map(KeyCursor::item);
            WorkBudget unlimited = new WorkBudget(Long.MAX_VALUE);
            while (!walk.isDone()) {
                Optional.ofNullable(walk.next(unlimited)).ifPresent(items::add);
            }
        }
        return items;
    }

    @Override
    public long nanoTime() {
        return machine.clocks().monotonic().at(world.events().now());
    }

    void die() {
        dead = true;
        disk.die();
        background.forEach(SimDisk::die);
        // The check of an incoming snapshot has a real thread.
        storage.snapshots().endCheck();
    }

    void latency(long mean) {
        disk.latency(mean);
        background.forEach(thread -> thread.latency(mean));
    }

    /** Lets each write to the log take the time of an fsync, plus that of its bytes. */
    void limitDisk(long fsync, long bytesPerSecond) {
        diskTime = bytes -> fsync + bytes * SimPlan.SECOND / bytesPerSecond;
    }

    long leastHorizon() {
        return node.leastHorizon();
    }

    void hurry(long time) {
        disk.hurry(time);
        background.forEach(thread -> thread.hurry(time));
    }

    void pause() {
        disk.pause();
        background.forEach(SimDisk::pause);
    }

    void resume() {
        planWake();
        requestTurn();
        overdue.forEach(action -> schedule(action, 0));
        overdue.clear();
        disk.resume();
        background.forEach(SimDisk::resume);
    }

    /** Stops gracefully. {@code ended} runs just before the storage is closed. */
    void stop(Runnable ended) {
        stopping = true;
        whenAwake(() -> assembly.stop(new Shutdown.Parts() {
            @Override
            public void stopAccepting() {
                machine.note("accepts no more clients");
            }

            @Override
            public boolean isDrained() {
                return random.withProbability(0.1);
            }

            @Override
            public void close() {
                if (sockets == null) {
                    exit(ended);
                } else {
                    assembly.recorder()
                            .journal()
                            .written()
                            .thenRun(() -> schedule(() -> leave(ended), 0));
                }
            }
        }));
    }

    private void leave(Runnable ended) {
        assembly.recorder().journal().shared().close();
        sockets().links().leave();
        sockets().closeAll();
        exit(ended);
    }

    private void exit(Runnable ended) {
        dead = true;
        background.forEach(SimDisk::die);
        disk.execute(() -> closeStorage(ended));
    }

    /**
     * Closes the storage. Closing can fail because it writes to the disk: it records in the log
     * that the last fsync completed.
     */
    private void closeStorage(Runnable ended) {
        ended.run();
        try {
            storage.close();
            machine.ended(null);
        } catch (StorageFailure failure) {
            machine.ended(failure);
        }
    }

    /** A node whose disk has failed it or filled up may shorten its history. */
    private void noteDiskFault() {
        hadDiskFault |=
                machine.files().faults().isFailing() || machine.files().space().isFull();
        if (hadDiskFault) {
            world.coordination().history().excuse(machine.id());
        }
    }

    @Override
    public void execute(Runnable action) {
        noteDiskFault();
        if (!dead) {
            action.run();
            requestTurn();
        }
    }

    @Override
    public boolean offer(Input input) {
        if (jobTime > 0 && input instanceof Input.Completed) {
            world.events().after(jobTime, () -> offer(input));
            jobTime = 0;
            return true;
        }
        hadInput = true;
        if (machine.isPaused()) {
            machine.waited();
        }
        requestTurn();
        node.offer(
                input instanceof Input.ChangeMembers change
                        ? world.autopilot().requested(this, change)
                        : input);
        return true;
    }

    private void decided(Event event) {

        world.decided(machine, event);
        if (event instanceof Event.LeaderElected e) {
            world.invariants().elected(e.term(), recovered.self());
        }
        if (event instanceof Event.RoleChanged e && e.to() == RoleName.CANDIDATE) {
            world.invariants().elections().begins(e.term(), recovered.self());
        }
        if (event instanceof Event.LeadershipTransferBegun e
                && e.cause() == TransferCause.PRIORITY) {
            world.priorities().handedTo(e.target().node());
        }
        if (event instanceof Event.ConfigurationChanged e) {
            if (status != null && status.role() == RoleName.LEADER && status.term() == e.term()) {
                world.autopilot().changed(this, machine, status, e.configuration());
            }
        }
        world.timeline()
                .add(machine.id(), event, event.getClass().getName().hashCode() + event.term());
    }

    /** Handles a handshake in which a peer announces its feature level. */
    void met(ReplicaId peer, PeerCapabilities capabilities) {
        assembly.met(peer, capabilities);
    }

    void stallUntil(long time, Runnable onEffect) {
        disk.stallUntil(time, onEffect);
        background.forEach(thread -> thread.stallUntil(time, () -> {}));
    }

    /** Returns the status after the last turn, or null before the first turn. */
    @Nullable
    NodeStatus status() {
        return status;
    }

    NodeCondition condition() {
        return node.condition();
    }

    boolean isStopping() {
        return stopping;
    }

    private NodeStatus currentStatus() {
        return node.status();
    }

    SimSockets sockets() {
        return requireNonNull(sockets);
    }

    SimWire wire() {
        return wire;
    }

    RecoveredState recovered() {
        return recovered;
    }

    /** Returns the replies that will be sent to clients at the end of the turn. */
    List<Runnable> answers() {
        return answers;
    }

    /**
     * Schedules a turn after a short delay. That turn handles all inputs that have arrived by then.
     */
    @Override
    public void requestTurn() {
        if (!turnPlanned && !machine.isPaused()) {
            turnPlanned = true;
            world.events().after(random.exponential(world.turnDelay()), () -> {
                turnPlanned = false;
                turn();
            });
        }
    }

    private void turn() {
        if (dead || machine.isPaused()) {
            return;
        }
        noteDiskFault();

        try {
            assembly.beforeTurn();
            node.turn(nanoTime(), machine.clocks().wallTimeMs());
        } catch (StorageFailure failure) {
            die();
            machine.ended(failure);
            return;
        } catch (RuntimeException broken) {
            throw new Violation(machine.id() + " failed unexpectedly: " + broken, broken);
        }
        NodeStatus before = status;
        status = node.status();
        if (world.isCopy()) {
            endTurn();
            return;
        }
        machine.reported(status);
        if (status.membership().index() > 0) {
            machine.joined();
        }
        if (status.state() == MemberState.MEMBER) {
            machine.damage().hasLog();
        }
        world.invariants().turned(status);
        if (status.state() == MemberState.REMOVED) {
            die();
            machine.retired(recovered.self());
            return;
        }
        if (machine.isTooSmallFor(status.machine().size().bytes())) {
            machine.kill();
            return;
        }

        checkNoBusyLoop(before, status);
        endTurn();
    }

    private void endTurn() {
        List<Runnable> replies = List.copyOf(answers);
        answers.clear();
        replies.forEach(Runnable::run);
        assembly.afterTurn(() -> bounds.turned(nanoTime()));
        planWake();
    }

    /** Fails if an idle node keeps asking for an immediate next turn. */
    private void checkNoBusyLoop(@Nullable NodeStatus before, NodeStatus after) {
        boolean idle = !hadInput
                && machine.clocks().monotonic().when(node.nextTurn())
                        <= world.events().now()
                && before != null
                && before.log().equals(after.log());
        hadInput = false;
        idleTurns = idle ? idleTurns + 1 : 0;
        Violation.unless(
                idleTurns < MAX_IDLE_TURNS,
                "Busy loop: %s took %d turns without an input, and wants another at once: %s",
                machine.id(),
                idleTurns,
                after);
    }

    void planWake() {
        long next = machine.clocks().monotonic().when(node.nextTurn());
        if (next <= world.events().now()) {
            requestTurn();
        } else if (next < wakeAt) {
            wakeAt = next;
            world.events().at(next, () -> wake(next));
        }
    }

    private void wake(long planned) {
        if (dead || wakeAt != planned) {
            return;
        }
        wakeAt = Long.MAX_VALUE;
        if (machine.clocks().monotonic().when(node.nextTurn()) <= world.events().now()) {
            requestTurn();
        } else {
            planWake();
        }
    }

    LostFiles lostFiles() {
        return node.lostFiles();
    }
}
