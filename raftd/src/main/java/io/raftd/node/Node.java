package io.raftd.node;

import static java.util.Objects.requireNonNull;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.node.autopilot.Discovery;
import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.BootstrapMessage.Application;
import io.raftd.node.port.BootstrapMessage.Greeting;
import io.raftd.node.port.Input;
import io.raftd.node.port.Ports;
import io.raftd.node.port.RecoveredState;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.StateMachine;
import io.raftd.quorum.Fitness;
import io.raftd.raft.Priorities;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.StoredState;
import io.raftd.text.Advice;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Connects the Raft core to the disk, the network and the state machine.
 *
 * <p>The node has no thread of its own. An event loop queues inputs with {@link #offer} and then
 * calls {@link #turn}. A turn passes all queued inputs to the core. The core returns a
 * {@link Ready}, which lists the messages to send and the entries to store and apply. The turn then
 * carries out that work. All methods run on the event loop, and none blocks. An exception from a
 * turn is fatal, and the node must not be used afterwards.
 */
public final class Node {
    /**
     * A digest of the state is recorded whenever the applied index is a multiple of this number.
     * Nodes thus record digests at the same indexes, so their states can be compared.
     */
    public static final int DIGEST_EVERY = 256;

    /**
     * The {@link WorkBudget} of one turn for applying entries. It is a few milliseconds of work.
     */
    public static final long APPLIED_PER_TURN = 8192L * WorkBudget.KEY;

    /**
     * How long the disk must be idle, in ns, before the node records in the log that the last write
     * was fsynced.
     */
    private static final long IDLE_AFTER = 100_000_000;

    /** The time between turns while no timer is running, in ns. */
    private static final long IDLE_TURN_INTERVAL = 1_000_000_000;

    /** The interval between two calls of {@link StateMachine#checkFiles}, in ns. */
    private static final long FILE_CHECK_INTERVAL = 1_000_000_000;

    private final ReplicaId self;
    private final NodeOptions options;
    private final LongUnaryOperator randomness;
    private final Ports ports;
    private final DiskQueue disk;
    private final DiskWatch diskWatch;
    private final JoiningState joining;
    private final FileUpload upload;

    /** Null without the autopilot. */
    private final @Nullable Discovery discovery;

    private final CommitLag commitLag;
    private final StatusReader status;
    private final ArrayDeque<Input> inbox = new ArrayDeque<>();
    private TurnObserver observer = TurnObserver.NONE;
    private LostFiles.Listener fileListener = LostFiles.Listener.NONE;
    private @Nullable Cluster cluster;
    private @Nullable InputRouter router;
    private int priority = Priorities.DEFAULT;

    private boolean removed;
    private long diskBusyAt;
    private long filesCheckedAt;
    private long now;

    /**
     * An observer that is notified of the steps of each turn, so that it can time them. The node
     * cannot time the steps itself, because it reads no clock. All calls run on the event loop.
     */
    public interface TurnObserver {
        TurnObserver NONE = new TurnObserver() {};

        /** Reports an input that was queued for the next turn. */
        default void queued(Input input) {}

        /**
         * Reports the work of a turn before the node starts it.
         *
         * @param leaderTerm the current term if this node leads, otherwise 0
         */
        default void beforeReady(Ready ready, long leaderTerm, Configuration configuration) {}

        /**
         * Reports that the committed entries are applied, and that the messages are about to be
         * sent.
         */
        default void afterReady(Ready ready) {}
    }

    public Node(
            RecoveredState recovered,
            NodeOptions options,
            LongUnaryOperator randomness,
            Ports ports,
            long now) {
        this.self = recovered.self();
        this.options = options;
        this.randomness = randomness;
        this.ports = ports;
        this.now = now;
        this.diskBusyAt = now;
        this.filesCheckedAt = now;
        ports.attach(ports.machine());
        this.diskWatch = new DiskWatch(options.settings().patience(), now);
        this.disk = new DiskQueue(ports, diskWatch, this::persisted, this::hardStatePersisted);
        this.discovery = options.autopilot()
                ? new Discovery(
                        new Member(self, options.address()),
                        options.capabilities(),
                        options.seeds(),
                        ports.transport(),
                        now)
                : null;
        this.joining = new JoiningState(
                recovered,
                new Bootstrap(self, options, ports.transport(), now),
                discovery,
                ports,
                disk,
                this::enterFirst);
        this.upload = new FileUpload(
                self.node(), recovered.uploaded(), ports, options.settings().heartbeat(), now);
        this.commitLag = new CommitLag(now);
        this.status = new StatusReader(self, options, diskWatch);
        if (recovered.cluster() != null) {
            enter(recovered.cluster(), recovered.stored());
        }
    }

    private Raft enterFirst(UUID id, StoredState stored) {
        Raft raft = enter(id, stored);
        requireNonNull(cluster).snapshots.entered(id);
        return raft;
    }

    private Raft enter(UUID id, StoredState stored) {
        Raft raft = new Raft(self, options.settings(), randomness, stored, now);
        Entry genesis = stored.log().configurations().stream()
                .filter(e -> e.index() == 1)
                .findFirst()
                .orElse(null);
        raft.priorities().set(priority);
        upload.enter(id, raft);
        cluster = new Cluster(
                id, genesis, raft, ports, options, disk, upload, () -> fileListener, now);
        router = new InputRouter(cluster, ports, disk, commitLag, () -> now);
        use(cluster, raft.configuration());
        return raft;
    }

    private void use(Cluster c, Configuration configuration) {
        c.listedRemoved = configuration.removed().contains(self);
        List<Member> others = configuration.members().stream()
                .filter(m -> !m.replica().equals(self))
                .toList();
        c.capabilities.use(configuration);
        c.health.connectingUntil(now + 2 * options.settings().electionTimeout());
        ports.transport().connect(others);
    }

    private void persisted(long write) {
        if (cluster != null) {
            cluster.raft.persisted(write);
        }
    }

    private void hardStatePersisted(long write) {
        if (cluster != null) {
            cluster.raft.hardStatePersisted(write);
        }
    }

    /** Queues an input for the next turn. */
    public void offer(Input input) {
        inbox.add(input);
        observer.queued(input);
    }

    /** Sets the leader priority of this node. */
    public void prioritize(int leaderPriority) {
        priority = leaderPriority;
        if (cluster != null) {
            cluster.raft.priorities().set(priority);
        }
    }

    /** Sets the state limits that members reported before this process started, by disk id. */
    public void recall(Map<UUID, Long> limits) {
        if (cluster != null) {
            cluster.capabilities.recall(limits);
        }
    }

    /** Raises the alarm for a damaged snapshot that was set aside before this node started. */
    public void recallDamage(String text) {
        if (cluster != null) {
            cluster.snapshots.damage().mended(text, now);
        }
    }

    public void listen(LostFiles.Listener listener) {
        fileListener = listener;
    }

    /** Checks the files in the next turn, so that {@link #canStop} goes by their present state. */
    public void checkFilesBeforeStop() {
        if (cluster != null) {
            cluster.repair.checkBeforeStop();
        }
    }

    /** Returns whether the files are checked, and either intact or beyond repair. */
    public boolean canStop() {
        return disk.isChecked() && !isRepairing();
    }

    /** Returns whether the node is rewriting something that its next start needs. */
    public boolean isRepairing() {
        return cluster != null && cluster.repair.isRepairing();
    }

    /** Returns what the next start would lack. */
    public LostFiles lostFiles() {
        return cluster == null ? LostFiles.NONE : cluster.repair.unsaved();
    }

    /** Sets the observer of all later turns. */
    public void observe(TurnObserver next) {
        observer = next;
    }

    /**
     * Processes all queued inputs. {@code nowNs} must be read from a monotonic clock after the last
     * call to {@link #offer}.
     */
    public void turn(long nowNs, long wallMillis) {
        now = nowNs;
        diskWatch.advance(now);
        if (cluster != null) {
            cluster.raft.advance(now, wallMillis);
            cluster.health.advance(now, cluster.machine);
            cluster.writes.advance(now);
            cluster.pressure.advance(now, cluster.snapshots, cluster.repair.status());
        }
        for (Input next = inbox.poll(); next != null; next = inbox.poll()) {
            take(next);
        }
        upload.turn(cluster != null && cluster.snapshots.isStoring(), now);
        if (cluster != null) {
            turn(cluster);
        } else {
            joining.turn(now, wallMillis);
        }
        disk.start();
        if (cluster != null && !cluster.retiring) {
            disk.probeIfDue();
        }
        if (disk.wantsIdle() && now - diskBusyAt >= IDLE_AFTER) {
            disk.idle(cluster != null);
        }
        ports.transport().flush();
    }

    private void turn(Cluster c) {
        if (removed) {
            return;
        }
        if (now - filesCheckedAt >= FILE_CHECK_INTERVAL) {
            filesCheckedAt = now;
            c.machine.state().checkFiles();
        }
        if (discovery != null && discovery.tick(now)) {
            c.autopilot.tick(discovery);
        }
        c.address.turn();
        c.maintenance.addTo(c.requests, now);
        Input admitted = c.writes.next();
        if (admitted != null) {
            observer.queued(admitted);
        }
        c.requests.submit();
        ports.space().reserve(c.raft.undurableBytes(), 0);
        Ready ready = c.raft.ready(!c.machine.hasBacklog());
        long leaderTerm = c.raft.roleName() == RoleName.LEADER ? c.raft.term() : 0;
        observer.beforeReady(ready, leaderTerm, c.raft.configuration());
        execute(c, ready);
        observer.afterReady(ready);
        Entry applied = c.machine.last();
        if (applied != null) {
            disk.committed(applied);
        }
        if (c.raft.leader() != null) {
            commitLag.observe(now, c.raft.commit(), c.machine.applied());
        }
        c.repair.turn();
        c.memoryBackup.turn(now);
        disk.compact(c.raft.firstIndex());
        c.invitations.sendIfDue(now);
        boolean left = c.listedRemoved && c.raft.configurationIndex() <= c.raft.commit();
        if ((left || c.mustRetire) && !c.retiring && !disk.isBusy()) {
            c.retiring = true;
            disk.runUntilItFits(() -> {
                ports.storage().retire();
                return () -> removed = true;
            });
        }
    }

    /** Returns the time in ns at which the next turn is due, even if no input arrives. */
    public long nextTurn() {
        if (removed) {
            return now + IDLE_TURN_INTERVAL;
        }
        if (cluster != null
                && (!cluster.machine.isWaiting()
                                && (cluster.raft.hasMoreToApply() || cluster.machine.hasBacklog())
                        || cluster.requests.hasMoreToSubmit()
                        || cluster.maintenance.isDue())) {
            return now;
        }
        long next = cluster == null ? joining.nextTurn(now) : cluster.raft.nextTick();
        if (discovery != null && discovery.nextTick() - next < 0) {
            next = discovery.nextTick();
        }
        if (isRepairing() && next - now > DiskQueue.RECHECK_INTERVAL) {
            next = now + DiskQueue.RECHECK_INTERVAL;
        }
        long idle = diskBusyAt + IDLE_AFTER;
        return disk.wantsIdle() && idle - next < 0 ? idle : next;
    }

    /** Returns when the core's next timer is due. For a candidate, that is its next attempt. */
    public long nextRaftTick() {
        return cluster == null ? 0 : cluster.raft.nextTick();
    }

    private void take(Input input) {
        if (cluster != null && cluster.repair.turnsAway(input)) {
            return;
        }
        switch (input) {
            case Input.Completed(Runnable effect) -> {
                boolean busy = disk.isBusy();
                effect.run();
                diskBusyAt = busy && !disk.isBusy() ? now : diskBusyAt;
            }
            case Input.ReceivedBootstrap(BootstrapMessage message) -> receive(message);
            case Input.UploadSnapshot request -> upload.take(request, joining.state(), now);
            case Input.ForMember forMember when router != null -> router.route(forMember);
            case Input.Request request -> {
                Advice why = joining.hint().within(self.node() + " has no cluster");
                request.reply().refused(new Refusal(Reason.NO_LEADER, why));
            }
            case Input.ForMember _ -> {}
        }
    }

    private void receive(BootstrapMessage m) {
        if (cluster == null && joining.ignores(m)) {
            joining.overhear((BootstrapMessage.Application) m);
            return;
        }
        if (discovery != null) {
            discovery.receive(m, cluster == null ? joining.cluster() : cluster.id);
        }
        if (cluster == null) {
            joining.receive(m);
        } else if (m instanceof Application application) {
            cluster.autopilot.receive(application);
        } else if (m instanceof Greeting g && g.cluster() == null) {
            cluster.invitations.answer(g);
        }
    }

    private void execute(Cluster c, Ready ready) {
        for (Message m : c.repair.isWithdrawn() ? List.<Message>of() : ready.messages()) {
            if (c.capabilities.supports(m.to(), levelOf(m, c.raft))) {
                ports.transport().send(m);
            }
        }
        if (ready.write() != null) {
            disk.write(ready.write());
        }
        ready.fetches()
                .forEach(f -> disk.read(
                        f.from(),
                        f.maxBytes(),
                        entries -> c.raft.fetched(f, entries),
                        () -> c.raft.fetched(f, List.of())));
        if (!ready.fetches().isEmpty()) {
            // The disk reads while this thread applies.
            disk.start();
        }
        c.machine.apply(ready.committed(), new WorkBudget(APPLIED_PER_TURN), (e, result) -> {
            c.requests.applied(e, result);
            c.maintenance.applied(e);
            c.snapshots.applied(e);
        });
        c.snapshots.execute(ready, now);
        ready.reads().forEach(c.requests::granted);
        for (Event e : ready.events()) {
            if (e instanceof Event.ConfigurationChanged changed) {
                use(c, changed.configuration());
            }
            ports.events().accept(e);
        }
        c.requests.settle();
    }

    /**
     * Returns the feature level that a member must support to read this message. The caller checks
     * every message, because a member can be restarted with an older software version at any time.
     */
    private static int levelOf(Message m, Raft raft) {
        boolean isStored = m instanceof Message.InstallSnapshot
                || m instanceof Message.AppendEntries a && !a.entries().isEmpty();
        return isStored ? raft.configuration().featureLevel() : Configuration.FIRST_LEVEL;
    }

    /** Answers a query from this node's own state, which may be stale. */
    public StateMachine.Answer query(StateMachine.Query query) {
        return cluster == null ? ports.machine().query(query) : cluster.machine.query(query);
    }

    /** See {@link StateMachine#reservedBytes}. */
    public long reservedBytes() {
        return cluster == null ? 0 : cluster.machine.state().reservedBytes();
    }

    /** Returns the node's status after the last turn. */
    public NodeStatus status() {
        return cluster == null
                ? status.withoutCluster(joining, priority)
                : status.inCluster(cluster, priority, removed);
    }

    /** Returns whether the node will soon be a cluster of one, unless a former cluster calls. */
    public boolean isFoundingAlone() {
        return cluster == null && joining.isFoundingAlone();
    }

    /** Returns the newest configuration, or null. This costs far less than {@link #status}. */
    public @Nullable Configuration configuration() {
        return cluster == null ? null : cluster.raft.configuration();
    }

    /** Returns the node's condition after the last turn. */
    public NodeCondition condition() {
        return cluster == null
                ? NodeCondition.WITHOUT_CLUSTER
                : NodeCondition.of(cluster, commitLag, now);
    }

    /** Returns the digest that monitoring compares with those of the other nodes. */
    public Checkpoint checkpoint() {
        return cluster == null ? Checkpoint.NONE : cluster.machine.checkpoints().chosen();
    }

    /** Returns the digests that raftctl compares with those of the other nodes, oldest first. */
    public List<Checkpoint> checkpoints() {
        return cluster == null ? List.of() : cluster.machine.checkpoints().candidates();
    }

    /** Returns how many committed entries this node has not applied, or 0 if it keeps up. */
    public long overdueEntries() {
        return commitLag.overdueEntries(now);
    }

    /** Returns on which members this node can count. It has a meaning only while the node leads. */
    public Map<ReplicaId, Fitness> fitness() {
        return cluster == null ? Map.of() : cluster.health.view().members();
    }

    /** Returns the current term, or 0 without data. This is cheaper than {@link #status}. */
    public long term() {
        return cluster == null ? joining.term() : cluster.raft.term();
    }

    /** Returns the leader, or null if none is known. This is cheaper than {@link #status}. */
    public @Nullable ReplicaId leader() {
        return cluster == null ? null : cluster.raft.leader();
    }

    /** Returns how far slow disks stretch the horizon of a window of writes, in ns. */
    public long leastHorizon() {
        return cluster == null ? 0 : cluster.health.leastHorizon();
    }

    /**
     * Returns whether this replica has been removed from the cluster and has recorded its removal
     * on disk.
     */
    public boolean isRemoved() {
        return removed;
    }

    /** Returns why the last attempt to take or receive a snapshot failed, or null. */
    public @Nullable String snapshotProblem() {
        return cluster == null ? null : cluster.snapshots.problem();
    }

    /** Returns why the last attempt to delete old snapshots failed, or null. */
    public @Nullable String snapshotDeletionProblem() {
        return cluster == null ? null : cluster.snapshots.deletionProblem();
    }
}
