package io.raftd.sim;

import io.raftd.node.NodeOptions.Listed;
import io.raftd.node.NodeStatus;
import io.raftd.node.StateBudget;
import io.raftd.raft.Settings;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.ReplicaId;
import io.raftd.sim.files.CrashPoints;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.archive.Retention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a whole cluster and its clients deterministically, in one thread and in virtual time. It
 * injects the faults of a {@link SimPlan}, checks safety throughout, and checks that the cluster
 * recovers after the faults end.
 */
public final class Simulator {
    /** The wall-clock time at which every run starts, in milliseconds since the epoch. */
    public static final long EPOCH_MS = 1_700_000_000_000L;

    private static final int FIRST_PORT = 7001;
    private static final int LINES = 200;

    private final SimPlan plan;
    private final SeededRandom random;
    private final Neighbourhood neighbourhood;
    private final EventQueue events;
    private final EventTrace timeline;
    private final Judgements judgements = new Judgements();
    private final Invariants invariants;
    private final SimNetwork network;
    private final Founders founders;
    private final List<SimNode> nodes = new ArrayList<>();
    private final List<SimClient> clients = new ArrayList<>();
    private final Workload workload;
    private final CoordinationWorkload coordination;
    private final Map<Fault, Long> faultCounts = new EnumMap<>(Fault.class);
    private final SimOperator operator;
    private final RestoreClient restores = new RestoreClient(this);
    private final SimPriorities priorities = new SimPriorities(this);
    private final AutopilotInvariants autopilot = new AutopilotInvariants(this);
    private final CrashPoints crashPoints = new CrashPoints();
    private final List<FaultInstance> activeFaults = new ArrayList<>();
    private StateBudget state = StateBudget.UNLIMITED;
    private final boolean operated;
    private final List<BiConsumer<SimNode, Event>> observers = new ArrayList<>();

    private boolean copy;
    private boolean faulty;
    private boolean working;

    /** Creates a simulator that keeps the last 200 events for failure reports. */
    public Simulator(SimPlan plan) {
        this(plan, LINES);
    }

    /** Creates a simulator that keeps the last {@code lines} events for failure reports. */
    public Simulator(SimPlan plan, int lines) {
        this(plan, new Neighbourhood(lines), firstAddresses(plan), plan.nodes(), false);
    }

    /**
     * Creates a simulator whose nodes answer raftctl, and starts the first {@code founders} of
     * them. The others are spare machines.
     *
     * @param autopilots the probability that a node has the autopilot
     */
    public static Simulator operated(SimPlan plan, int founders, double autopilots, int lines) {
        Simulator world =
                new Simulator(plan, new Neighbourhood(lines), firstAddresses(plan), founders, true);
        world.founders.drawCommandLines(autopilots);
        world.nodes.subList(0, founders).forEach(SimNode::start);
        return world;
    }

    /** Adds a cluster with the same node ids to the network, and starts none of its nodes. */
    public Simulator neighbour(List<String> addresses, int founders, double autopilots) {
        Simulator other = new Simulator(plan, neighbourhood, addresses, founders, true);
        other.founders.drawCommandLines(autopilots);
        return other;
    }

    /** Adds machines for copies of this cluster's disks. No invariant watches what they store. */
    public Simulator copies(List<String> addresses, double autopilots) {
        Simulator other = neighbour(addresses, 0, autopilots);
        other.copy = true;
        return other;
    }

    boolean isCopy() {
        return copy;
    }

    private static List<String> firstAddresses(SimPlan plan) {
        return IntStream.range(0, plan.nodes())
                .mapToObj(i -> "127.0.0.1:" + (FIRST_PORT + i))
                .toList();
    }

    AutopilotInvariants autopilot() {
        return autopilot;
    }

    private Simulator(
            SimPlan plan,
            Neighbourhood neighbourhood,
            List<String> addresses,
            int founders,
            boolean operated) {
        this.operated = operated;
        this.plan = plan;
        this.neighbourhood = neighbourhood;
        neighbourhood.add(this);
        events = neighbourhood.events;
        timeline = neighbourhood.timeline;
        invariants = new Invariants(
                new MemoryBounds(plan.settings(), plan.sizes().inbox(), this::state));
        SeededRandom seeded = new SeededRandom(plan.seed());
        random = neighbourhood.first() == this ? seeded : seeded.fork(addresses.toString());
        network = new SimNetwork(
                events,
                random.fork("network"),
                plan.nodes()
                        + plan.clients()
                        + (plan.coordination() ? CoordinationWorkload.CLIENTS : 0));
        workload = new Workload(random.fork("workload"));
        operator = new SimOperator(this, random.fork("operator"));
        List<Listed> bootstrap = new ArrayList<>();
        for (int i = 0; i < plan.nodes(); i++) {
            bootstrap.add(new Listed("n" + (i + 1), addresses.get(i)));
        }
        SeededRandom clocks = random.fork("clocks");
        for (int i = 0; i < plan.nodes(); i++) {
            SimNode node = new SimNode(this, i, bootstrap.get(i));
            double drift = (2 * clocks.unit() - 1) * plan.clocks().drift();
            node.clocks().monotonic(new SimClock(clocks.bits() >> 2, drift));
            nodes.add(node);
        }
        this.founders = new Founders(this, bootstrap.subList(0, founders));
        for (int i = 0; i < plan.clients(); i++) {
            SeededRandom own = random.fork("client " + i);
            clients.add(new SimClient(this, plan.nodes() + i, own, workload::next, plan.think()));
        }
        coordination = new CoordinationWorkload(this, random.fork("coordination"));
        resetNetwork();
    }

    SimPlan plan() {
        return plan;
    }

    public SeededRandom random() {
        return random;
    }

    public EventQueue events() {
        return events;
    }

    public Judgements judgements() {
        return judgements;
    }

    public EventTrace timeline() {
        return timeline;
    }

    /** Returns a hash of all events, files and journals. It is the same on any JVM. */
    public long trace() {
        long hash = timeline.hash();
        for (SimNode node : nodes) {
            hash = SeededRandom.mix(hash ^ node.files().fingerprint())
                    + node.journal().fingerprint();
        }
        return hash;
    }

    public Invariants invariants() {
        return invariants;
    }

    public SimNetwork network() {
        return network;
    }

    SimOperator operator() {
        return operator;
    }

    RestoreClient restores() {
        return restores;
    }

    SimPriorities priorities() {
        return priorities;
    }

    Workload workload() {
        return workload;
    }

    CoordinationWorkload coordination() {
        return coordination;
    }

    public List<SimNode> nodes() {
        return nodes;
    }

    public int size() {
        return nodes.size();
    }

    /** Returns the number of times that each fault has had an effect. */
    Map<Fault, Long> faultCounts() {
        return faultCounts;
    }

    void countEffect(Fault fault) {
        faultCounts.merge(fault, 1L, Long::sum);
    }

    public CrashPoints crashPoints() {
        return crashPoints;
    }

    public Founders founders() {
        return founders;
    }

    Settings settings() {
        return plan.settings();
    }

    /** Draws the archive of a run with faults. The others have the daemon's default. */
    DataDirectory.Options storageOptions() {
        Retention day = new Retention(Duration.ofHours(24), 0);
        List<Retention> choices = List.of(
                day,
                day,
                new Retention(Duration.ofSeconds(5), 0),
                new Retention(day.time(), 3 * plan.sizes().segment()),
                Retention.NONE);
        return new DataDirectory.Options(
                plan.sizes().segment(),
                plan.duration() == 0 ? day : random.fork("archive").pick(choices));
    }

    /** Returns the state size limit, which each node reads when it starts. */
    public StateBudget state() {
        return state;
    }

    public void state(StateBudget budget) {
        state = budget;
    }

    long turnDelay() {
        return plan.clocks().turnDelay();
    }

    boolean wantsWork() {
        return working;
    }

    public SimNode node(String id) {
        return nodes.get(Integer.parseInt(id.substring(1)) - 1);
    }

    /** Returns the machine at an address, which may be a neighbour's. */
    public @Nullable SimNode nodeAt(String address) {
        for (SimNode node : nodes) {
            if (node.address().equals(address)) {
                return node;
            }
        }
        return neighbourhood.strangerAt(this, address);
    }

    boolean isOperated() {
        return operated;
    }

    /** Adds an observer of the events of all nodes. It is called in the middle of a node's turn. */
    public void observe(BiConsumer<SimNode, Event> observer) {
        observers.add(observer);
    }

    void decided(SimNode node, Event event) {
        observers.forEach(observer -> observer.accept(node, event));
    }

    SimNode anyNode(SeededRandom by) {
        return by.pick(nodes);
    }

    /** Picks a random node, with a bias toward the leader. */
    SimNode victim(SeededRandom by) {
        SimNode leader = by.withProbability(0.4) ? leader() : null;
        return leader == null ? anyNode(by) : leader;
    }

    /**
     * Returns whether the node's disk can be wiped safely. Nodes without data must remain a
     * minority, and no membership change may be in progress. All nodes must also have joined,
     * because otherwise the empty nodes could bootstrap a second cluster.
     */
    boolean mayLose(SimNode node) {
        long others = nodes.stream()
                .filter(n -> n != node && (n.isLost() || n.damage().isWithoutLog()))
                .count();
        return others < (size() - 1) / 2
                && nodes.stream().allMatch(SimNode::hasJoined)
                && operator.isIdle();
    }

    /**
     * Returns whether all nodes have joined and still have their data. Only then may the operator
     * shrink the cluster, because a delayed reply can make a wiped replica appear alive.
     */
    boolean isWhole() {
        return nodes.stream()
                .allMatch(n -> n.hasJoined() && !n.isLost() && !n.damage().isWithoutLog());
    }

    /**
     * Returns whether the other nodes with intact logs form a quorum without this replica, in every
     * configuration that a running node uses.
     */
    boolean canDoWithout(NodeStatus status) {
        return operator.isIdle()
                && nodes.stream().allMatch(n -> n.hasJoined() && !n.isOutside())
                && nodes.stream()
                        .map(SimNode::status)
                        .filter(Objects::nonNull)
                        .map(each -> each.membership().configuration())
                        .filter(Objects::nonNull)
                        .allMatch(c -> ElectionInvariants.isMajority(c, r -> hasLog(r, status)));
    }

    private boolean hasLog(ReplicaId replica, NodeStatus without) {
        return !replica.equals(without.self()) && !node(replica.node()).damage().isWithoutLog();
    }

    /** An action on the endpoint numbers of two nodes. */
    interface Pair {
        void of(int a, int b);
    }

    void forPairs(Pair pair) {
        for (int a = 0; a < size(); a++) {
            for (int b = a + 1; b < size(); b++) {
                pair.of(a, b);
            }
        }
    }

    void forLinks(Pair link) {
        forPairs((a, b) -> {
            link.of(a, b);
            link.of(b, a);
        });
    }

    /**
     * Sets the quality of all links. Client links never duplicate messages, because each attempt
     * uses its own connection.
     */
    public void quality(SimPlan.Network quality) {
        SeededRandom skew = random.fork("skew");
        for (int from = 0; from < network.endpoints(); from++) {
            for (int to = 0; to < network.endpoints(); to++) {
                boolean client = from >= size() || to >= size();
                network.quality(
                        from,
                        to,
                        (long) (quality.delay() * (1 + quality.skew() * skew.unit())),
                        quality.loss(),
                        client ? 0 : quality.duplicate(),
                        quality.reorder());
            }
        }
    }

    void resetNetwork() {
        quality(plan.network());
    }

    /** Starts all nodes and clients. */
    void start() {
        nodes.forEach(SimNode::startIfDown);
        working = true;
        clients.forEach(SimClient::start);
        coordination.start();
    }

    /** Runs for {@code duration} nanoseconds of virtual time. */
    public void run(long duration) {
        long end = events.now() + duration;
        guarded(() -> events.run(end));
    }

    /** Runs until the condition holds. Fails if that takes more than {@code bound} nanoseconds. */
    void await(String what, long bound, BooleanSupplier condition) {
        long end = events.now() + bound;
        guarded(() -> {
            while (!condition.getAsBoolean()) {
                Violation.unless(
                        events.next(end),
                        "Liveness: timed out after %d ms waiting until %s",
                        bound / 1_000_000,
                        what);
            }
        });
    }

    /** Runs the action, and adds the seed, plan, recent events and node states to any failure. */
    public void guarded(Runnable action) {
        try {
            action.run();
        } catch (Violation | RuntimeException e) {
            String run = "%nseed %d at %,d us; %s%n%s%s"
                    .formatted(plan.seed(), events.now() / 1000, plan, timeline, states());
            throw new Violation(String.valueOf(e.getMessage()), run, e);
        }
    }

    private String states() {
        StringBuilder text = new StringBuilder();
        for (SimNode node : nodes) {
            NodeStatus s = node.status();
            text.append(node.id())
                    .append(
                            s == null
                                    ? " is down\n"
                                    : " %s term %d, voted for %s, follows %s, %s%s%n"
                                            .formatted(
                                                    s.role(),
                                                    s.term(),
                                                    s.leadership().votedFor(),
                                                    s.leader(),
                                                    s.log(),
                                                    s.alarms().full() ? ", full" : ""));
        }
        return text.toString();
    }

    /**
     * Runs the whole plan. After the period with faults, the cluster must recover, converge and
     * become idle.
     *
     * @throws Violation if an invariant is broken
     */
    public RunStatistics runPlan() {
        faulty = true;
        plan.faults().forEach(fault -> plan(fault, random.fork(fault.streamName()), 0));
        priorities.shuffle(random.fork("priorities"));
        events.after(0, this::start);
        run(plan.duration());
        faulty = false;
        priorities.level();
        endAllFaults();
        new LivenessCheck(this).recover();
        long done = workload.done();
        if (!clients.isEmpty()) {
            long bound = 20 * (longestTimeout() + plan.think());
            await("writes succeed after the last fault", bound, () -> workload.done() > done + 10);
        }
        coordination.awaitProgress();
        working = false;
        await(
                "the clients have their answers",
                20 * SimPlan.SECOND,
                () -> clients.stream().allMatch(SimClient::isIdle));
        coordination.awaitEnd();
        coordination.history().awaitLastTrim();
        agree();
        new IdleCheck(this).run();
        guarded(() -> workload.check(invariants));
        return new RunStatistics(
                1,
                events.done(),
                events.now(),
                workload.done(),
                workload.unknown(),
                faultCounts,
                crashPoints.deaths(),
                judgements.shares());
    }

    /**
     * Schedules the next occurrence of a fault. Each kind has its own random stream, so its times
     * do not depend on other kinds. The first occurrence may precede the start of the nodes.
     */
    private void plan(Fault fault, SeededRandom own, int occurrences) {
        boolean first = fault == Fault.DEATH_IN_BIRTH || fault == Fault.OLD_RELEASE;
        boolean atOnce = occurrences == 0 && (first || own.withProbability(0.1));
        events.after(atOnce ? 0 : own.exponential(plan.faultEvery()), () -> {
            if (faulty) {
                inject(fault, own.fork("strike " + occurrences));
                plan(fault, own, occurrences + 1);
            }
        });
    }

    /** Injects a fault now. It ends after a random time, or at {@link #endAllFaults}. */
    void inject(Fault fault, SeededRandom by) {
        timeline.add("", "fault: " + fault);
        FaultInstance instance = new FaultInstance(this, fault, by);
        activeFaults.add(instance);
        int timeouts = switch (fault) {
            // Clients need time to store data with the old release.
            case OLD_RELEASE -> 30;
            // The second crash follows an isolation, a restart and an election.
            case DEATH_IN_TRANSFER -> 15;
            default -> 3;
        };
        events.after(by.exponential(timeouts * settings().electionTimeout()), () -> {
            activeFaults.remove(instance);
            instance.end();
        });
        fault.inject(instance);
    }

    /** Ends all faults, repairs all links and starts all nodes. */
    void endAllFaults() {
        guarded(() -> {
            timeline.add("", "peace");
            List.copyOf(activeFaults).forEach(FaultInstance::end);
            activeFaults.clear();
            crashPoints.aimAt(Set.of());
            network.heal();
            network.forgetRepeated();
            quality(SimPlan.Network.GOOD);
            for (SimNode node : nodes) {
                node.resume();
                node.killIfStopping();
                node.startIfDown();
                node.stallDisk(0, () -> {});
            }
        });
    }

    Stream<SimNode> members() {
        return nodes.stream().filter(node -> !node.isOutside());
    }

    /** Returns the longest election timeout in virtual time, allowing for the slowest clock. */
    long longestTimeout() {
        int timeouts = plan.faults().contains(Fault.LEASES) ? 1 + SimPlan.LONGEST_LEASE : 2;
        return (long)
                (timeouts * settings().electionTimeout() / (1 - plan.clocks().drift()));
    }

    void settle() {
        new LivenessCheck(this).settle();
    }

    void agree() {
        new LivenessCheck(this).agree();
    }

    /** Returns the leader with the highest term, or null if no node is a leader. */
    public @Nullable SimNode leader() {
        SimNode best = null;
        long term = -1;
        for (SimNode node : nodes) {
            NodeStatus status = node.status();
            if (status != null && status.role() == RoleName.LEADER && status.term() > term) {
                best = node;
                term = status.term();
            }
        }
        return best;
    }
}
