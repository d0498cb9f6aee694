package io.raftd.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.raftd.keys.KeyRange;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.command.Item;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.names.EventType;
import io.raftd.names.MemberState;
import io.raftd.node.Node;
import io.raftd.node.NodeCondition;
import io.raftd.node.NodeOptions;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.Ports;
import io.raftd.node.port.RecoveredState;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.HandoverCause;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.read.KeySource;
import io.raftd.read.Reader;
import io.raftd.read.Walk;
import io.raftd.server.store.StoreServices;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.history.HistoryDirectory;
import io.raftd.storage.offline.LogRebuild;
import io.raftd.work.Quota;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One simulated raftd process, from its start to its exit or crash. It connects a real {@link Node}
 * to the simulated disk and network. It also schedules the iterations of the node's event loop,
 * which are called turns.
 */
final class Incarnation {
    private static final int READ_BYTES = 1 << 20;
    private static final int MAX_IDLE_TURNS = 50;
    private static final long MAX_SHUTDOWN_DELAY = 2 * SimPlan.SECOND;

    private final SimNode machine;
    private final Simulator world;
    private final SeededRandom random;
    private final DataDirectory storage;
    private final SimDisk disk;

    /** The threads for snapshots, for writing the history, for reading it, and for events. */
    private final List<SimDisk> background = new ArrayList<>();

    private final SimWire wire;
    private final Invariants.Watched watched;
    private final RecoveredState recovered;
    private final Node node;
    private final @Nullable SimServer server;
    private final StoreServices services = new StoreServices(
            this::query,
            this::offer,
            () -> requireNonNull(status()),
            () -> ServiceBounds.PLAN,
            this::scheduleTurn);
    private final ServiceBounds bounds;
    private final List<Runnable> answers = new ArrayList<>();

    /**
     * The highest feature level that each peer supports, as announced to this process. A feature
     * level is a version number for replicated data.
     */
    private final Map<ReplicaId, Integer> peerLevels = new HashMap<>();

    private @Nullable NodeStatus status;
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
        bounds = new ServiceBounds(machine.id(), services);
        wire = new SimWire(
                world, machine, world.isOperated() ? new SimLinks(world, machine, this) : null);
        SimFiles files = machine.files();
        HistoryDirectory history = world.coordination().history().directory(machine);
        KeyValueStore empty = world.coordination().history().store(history, machine);
        noteDiskFault();
        DataDirectory.Opened opened;
        try {
            opened = DataDirectory.open(
                    files,
                    machine.id(),
                    world.storageOptions(),
                    random.fork("disk id")::uuid,
                    history,
                    empty);
        } catch (StorageFailure refusal) {
            if (!machine.hasAutopilot()) {
                throw refusal;
            }
            history = world.coordination().history().directory(machine);
            empty = world.coordination().history().store(history, machine);
            opened = LogRebuild.await(
                    files, refusal, world.storageOptions(), random.fork("disk id")::uuid, history);
        }
        disk = new SimDisk(world.events(), random.fork("disk"), files, machine::died);
        disk.latency(machine.diskLatency());
        for (String name : List.of("background", "history", "past", "events")) {
            background.add(new SimDisk(world.events(), random.fork(name), files, machine::died));
        }
        background.forEach(thread -> thread.latency(machine.diskLatency()));
        storage = opened.storage();
        recovered = opened.recovered();
        watched = world.invariants().watch(recovered.self());
        List<Entry> log = read(opened);
        if (recovered.snapshot() != null) {
            world.releases().stored(machine, recovered.snapshot().point());
        }
        world.releases().stored(machine, log);
        if (recovered.damage() == null) {
            watched.durableState().recovered(recovered, log);
        }
        KeyValueStore store = (KeyValueStore) opened.restore(empty);
        watched.restarted(recovered.snapshot(), store.digest());
        Ports ports = new Ports(
                new WatchedStorage(
                        opened.storage(), watched.durableState(), world.timeline(), machine),
                new WatchedSnapshots(opened.storage().snapshots(), watched.durableState(), world),
                wire,
                new WatchedStore(store, watched, world.coordination()),
                disk,
                background.get(0),
                background.get(1),
                background.get(2),
                this::completed,
                random.fork("ids")::uuid,
                this::decided);
        NodeOptions options = new NodeOptions(
                machine.address(),
                machine.bootstrap(),
                world.settings(),
                world.inboxBytes(),
                world.plan().snapshots(),
                machine.capabilities(),
                machine.budget(),
                machine.hasAutopilot(),
                world.seeds());
        node = new Node(recovered, options, random.fork("core"), ports, localNow());
        node.prioritize(machine.priority());
        server = world.isOperated()
                ? new SimServer(
                        this,
                        node,
                        new SimGauges(
                                world,
                                machine,
                                wire.links(),
                                storage,
                                world.events().now()),
                        background.get(3))
                : null;
    }

    @Nullable
    SimServer server() {
        return server;
    }

    boolean isAlive() {
        return !dead;
    }

    void prioritize(int priority) {
        node.prioritize(priority);
    }

    /**
     * Stands in for the archive's thread, which keeps the daemon's plan for the disk up to date.
     */
    private void surveyDisk() {
        try {
            storage.survey().refresh(machine.files());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Entry> read(DataDirectory.Opened opened) {
        List<Entry> log = new ArrayList<>();
        LogSummary stored = opened.recovered().log();
        for (long next = stored.firstIndex(); next <= stored.lastIndex(); ) {
            log.addAll(opened.storage().read(next, READ_BYTES));
            next = log.get(log.size() - 1).index() + 1;
        }
        return log;
    }

    private StateMachine.Answer query(StateMachine.Query query) {
        return node.query(query);
    }

    StoreServices services() {
        return services;
    }

    ServiceBounds bounds() {
        return bounds;
    }

    /** Reads the keys under a prefix at once, from a view of the newest revision. */
    List<Item> scan(String prefix) {
        List<Item> items = new ArrayList<>();
        try (Reader reader = services.readers().open(loss -> {})) {
            KeyRange range = KeyRange.prefix(prefix.getBytes(UTF_8));
            Walk<Item> walk =
                    KeySource.at(reader, reader.revision(), range).keys().map(KeyCursor::item);
            Quota unlimited = new Quota(Long.MAX_VALUE);
            while (!walk.isDone()) {
                Optional.ofNullable(walk.next(unlimited)).ifPresent(items::add);
            }
        }
        return items;
    }

    private long localNow() {
        return machine.clock().at(world.events().now());
    }

    void die() {
        dead = true;
        disk.die();
        background.forEach(SimDisk::die);
    }

    void latency(long mean) {
        disk.latency(mean);
        background.forEach(thread -> thread.latency(mean));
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
        scheduleTurn();
        disk.resume();
        background.forEach(SimDisk::resume);
    }

    /** Shuts down like the daemon: transfers leadership, waits briefly, and closes the storage. */
    void stop(Runnable ended) {
        if (stopping) {
            return;
        }
        stopping = true;
        if (server != null) {
            server.record(EventType.STOPPING, Map.of());
        }
        offer(new Input.TransferLeadership(null, new CapturedReply<>()));
        world.events().after(random.below(MAX_SHUTDOWN_DELAY), () -> {
            if (!dead) {
                dead = true;
                background.forEach(SimDisk::die);
                disk.execute(() -> close(ended));
            }
        });
    }

    /**
     * Closes the storage. Closing can fail because it writes to the disk: it records in the log
     * that the last fsync completed.
     */
    private void close(Runnable ended) {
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
        hadDiskFault |= machine.files().isFailing() || machine.files().isFull();
        if (hadDiskFault) {
            world.coordination().history().excuse();
        }
    }

    private void completed(Input input) {
        noteDiskFault();
        if (!dead) {
            offer(input);
        }
    }

    boolean offer(Input input) {
        hadInput = true;
        if (machine.isPaused()) {
            machine.waited();
        }
        scheduleTurn();
        return node.offer(
                input instanceof Input.ChangeMembers change
                        ? world.autopilot().requested(this, change)
                        : input);
    }

    private void decided(Event event) {
        if (server != null) {
            server.record(event);
        }
        world.decided(machine, event);
        if (event instanceof Event.LeaderElected e) {
            world.invariants().elected(e.term(), recovered.self());
        }
        if (event instanceof Event.RoleChanged e && e.to() == RoleName.CANDIDATE) {
            world.invariants().elections().begins(e.term(), recovered.self());
        }
        if (event instanceof Event.HandoverBegun e && e.cause() == HandoverCause.PRIORITY) {
            world.priorities().handedTo(e.target().node());
        }
        if (event instanceof Event.ConfigurationChanged e) {
            checkLevel(e.configuration());
            if (status != null && status.role() == RoleName.LEADER && status.term() == e.term()) {
                world.autopilot().changed(this, machine, status, e.configuration());
            }
        }
        world.timeline()
                .add(machine.id(), event, event.getClass().getName().hashCode() + event.term());
    }

    /**
     * Checks that a leader raises the cluster's feature level only after every member has announced
     * support for the new level.
     */
    private void checkLevel(Configuration next) {
        Configuration before = status == null ? null : status.membership().configuration();
        int level = next.featureLevel();
        if (before == null
                || before.featureLevel() >= level
                || node.status().role() != RoleName.LEADER) {
            return;
        }
        for (Member m : next.members()) {
            boolean isSelf = m.replica().equals(recovered.self());
            int supported = isSelf ? machine.release() : peerLevels.getOrDefault(m.replica(), 0);
            Violation.unless(
                    supported >= level,
                    "Feature level: %s raises the level to %d, but %s reported that it"
                            + " supports only %d",
                    machine.id(),
                    level,
                    m.replica(),
                    supported);
        }
    }

    /** Handles a handshake in which a peer announces its feature level. */
    void met(ReplicaId peer, PeerCapabilities capabilities) {
        peerLevels.put(peer, capabilities.featureLevel());
        offer(new Input.Met(peer, capabilities));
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
    void scheduleTurn() {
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
        surveyDisk();

        try {
            node.turn(localNow(), machine.wallTimeMs());
        } catch (StorageFailure failure) {
            die();
            machine.ended(failure);
            return;
        } catch (RuntimeException broken) {
            throw new Violation(machine.id() + " failed unexpectedly: " + broken, broken);
        }
        NodeStatus before = status;
        status = node.status();
        machine.reported(status);
        if (status.membership().index() > 0) {
            machine.joined();
        }
        if (status.state() == MemberState.MEMBER) {
            machine.hasLog();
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
        if (server != null) {
            server.turned(status);
        }
        checkNoBusyLoop(before, status);
        List<Runnable> replies = List.copyOf(answers);
        answers.clear();
        replies.forEach(Runnable::run);
        if (services.runTurn(localNow())) {
            scheduleTurn();
        }
        bounds.turned(localNow());
        planWake();
    }

    /** Fails if an idle node keeps asking for an immediate next turn. */
    private void checkNoBusyLoop(@Nullable NodeStatus before, NodeStatus after) {
        boolean idle = !hadInput
                && machine.clock().when(node.nextTurn()) <= world.events().now()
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
        long next = machine.clock().when(node.nextTurn());
        if (next <= world.events().now()) {
            scheduleTurn();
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
        if (machine.clock().when(node.nextTurn()) <= world.events().now()) {
            scheduleTurn();
        } else {
            planWake();
        }
    }
}
