package io.raftd.sim;

import io.raftd.node.SnapshotPolicy;
import io.raftd.raft.Settings;
import io.raftd.raft.model.ReadLease;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The parameters of one simulated run. A random plan enables only some kinds of faults, because a
 * fault that is always present can hide bugs. All times are in nanoseconds.
 *
 * @param seed the seed of all randomness in the run
 * @param nodes the number of nodes, at least 1
 * @param clients the number of concurrent clients
 * @param think a client's mean pause between two requests
 * @param settings the settings of the Raft core
 * @param sizes the sizes of segments and inboxes
 * @param snapshots the policy for taking snapshots
 * @param network the quality of the links when no fault is active
 * @param clocks the inaccuracy of the clocks
 * @param faults the kinds of faults to inject
 * @param faultEvery the mean time between two faults of the same kind
 * @param duration the length of the period in which faults are injected
 * @param coordination whether more clients use transactions, locks and watches
 */
public record SimPlan(
        long seed,
        int nodes,
        int clients,
        long think,
        Settings settings,
        Sizes sizes,
        SnapshotPolicy snapshots,
        Network network,
        Clocks clocks,
        Set<Fault> faults,
        long faultEvery,
        long duration,
        boolean coordination) {
    public static final long MILLISECOND = 1_000_000;
    public static final long SECOND = 1000 * MILLISECOND;
    /** The largest rate error that a fault can add to a clock's normal drift. */
    static final double MAX_RATE_ERROR = 0.1;
    /** The longest read lease, in election timeouts. */
    static final int LONGEST_LEASE = 2;

    /** The size of a log segment and of a node's inbox, in bytes. */
    public record Sizes(long segment, long inbox) {
        /** A short run fills such a segment, and a burst of writes fills such an inbox. */
        static final Sizes SMALL = new Sizes(64 << 10, 4 << 10);
    }

    /**
     * The quality of the links.
     *
     * @param delay the mean delay of the fastest link, in nanoseconds
     * @param loss the probability that a message is dropped
     * @param duplicate the probability that a message is duplicated
     * @param reorder the probability that a message may be reordered
     * @param skew the extra delay of the slowest link, as a multiple of {@code delay}
     */
    public record Network(long delay, double loss, double duplicate, double reorder, double skew) {
        static final Network GOOD = new Network(MILLISECOND / 4, 0, 0, 0, 0);
    }

    /**
     * The inaccuracy of clocks and scheduling.
     *
     * @param drift the largest relative error of a clock's rate
     * @param turnDelay the mean delay before each turn of a node's event loop, in nanoseconds
     */
    public record Clocks(double drift, long turnDelay) {
        static final Clocks GOOD = new Clocks(0, 20_000);
    }

    /** Returns a plan without faults or clients. */
    public static SimPlan calm(long seed, int nodes) {
        return new SimPlan(
                seed,
                nodes,
                0,
                20 * MILLISECOND,
                Settings.of(SECOND, SECOND / 10),
                Sizes.SMALL,
                SnapshotPolicy.DEFAULT,
                Network.GOOD,
                Clocks.GOOD,
                EnumSet.noneOf(Fault.class),
                SECOND,
                0,
                false);
    }

    /** Returns a calm plan whose nodes keep only a few entries in memory. */
    static SimPlan withShortTail(long seed, int nodes) {
        return new SimPlan(
                seed,
                nodes,
                0,
                20 * MILLISECOND,
                Settings.of(SECOND, SECOND / 10, 8 << 20, 8 << 10),
                Sizes.SMALL,
                new SnapshotPolicy(400 << 10, 10_000),
                Network.GOOD,
                Clocks.GOOD,
                EnumSet.noneOf(Fault.class),
                SECOND,
                0,
                false);
    }

    SimPlan withCoordination(boolean enabled) {
        return new SimPlan(
                seed,
                nodes,
                clients,
                think,
                settings,
                sizes,
                snapshots,
                network,
                clocks,
                faults,
                faultEvery,
                duration,
                enabled);
    }

    SimPlan withSizes(Sizes others) {
        return new SimPlan(
                seed,
                nodes,
                clients,
                think,
                settings,
                others,
                snapshots,
                network,
                clocks,
                faults,
                faultEvery,
                duration,
                coordination);
    }

    SimPlan withClients(int number) {
        return new SimPlan(
                seed,
                nodes,
                number,
                think,
                settings,
                sizes,
                snapshots,
                network,
                clocks,
                faults,
                faultEvery,
                duration,
                coordination);
    }

    /**
     * Returns a copy of this plan in which nodes take a snapshot every five entries and discard the
     * covered entries.
     */
    SimPlan withEagerSnapshots() {
        return withEagerSnapshots(settings.chunkBytes());
    }

    SimPlan withEagerSnapshots(int chunkBytes) {
        Settings compacting = new Settings(
                settings.electionTimeout(),
                settings.heartbeat(),
                settings.maxAppendBytes(),
                settings.windowBytes(),
                settings.tailBytes(),
                settings.applyBytes(),
                chunkBytes,
                0);
        return new SimPlan(
                seed,
                nodes,
                clients,
                think,
                compacting,
                sizes,
                new SnapshotPolicy(1 << 20, 5),
                network,
                clocks,
                faults,
                faultEvery,
                duration,
                coordination);
    }

    /** Returns a copy with exactly the given faults. */
    public SimPlan withFaults(Set<Fault> some) {
        return new SimPlan(
                seed,
                nodes,
                clients,
                think,
                settings,
                sizes,
                snapshots,
                network,
                clocks,
                some,
                faultEvery,
                duration,
                coordination);
    }

    /**
     * Returns a copy with raftd's default election timeout (1 s) and heartbeat (100 ms). The copy
     * has three clients, which pause for half a second on average between requests.
     */
    public SimPlan atEverydayPace() {
        Settings shipped = new Settings(
                SECOND,
                SECOND / 10,
                settings.maxAppendBytes(),
                settings.windowBytes(),
                settings.tailBytes(),
                settings.applyBytes(),
                settings.chunkBytes(),
                settings.keptEntries());
        return new SimPlan(
                seed,
                nodes,
                3,
                SECOND / 2,
                shipped,
                sizes,
                snapshots,
                network,
                clocks,
                faults,
                faultEvery,
                duration,
                false);
    }

    /** Returns a random read lease that tolerates the drift of every clock in the run. */
    ReadLease lease(SeededRandom random) {
        double off = clocks.drift + MAX_RATE_ERROR;
        long drift = (long) Math.ceil(1e6 * ((1 + off) / (1 - off) - 1)) + 1;
        long most = LONGEST_LEASE * settings.electionTimeout() / MILLISECOND;
        return new ReadLease(random.between(ReadLease.MIN_MS, most), drift);
    }

    /** Returns a plan in which every parameter is derived from the seed. */
    public static SimPlan random(long seed) {
        SeededRandom random = new SeededRandom(seed).fork("plan");
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        double share = random.unit();
        for (Fault fault : Fault.values()) {
            if (random.withProbability(share)) {
                faults.add(fault);
            }
        }
        int nodes = random.pick(List.of(1, 2, 3, 3, 3, 4, 5, 5, 7));
        int clients = random.pick(List.of(0, 1, 3, 6, 12));
        long think = random.pick(List.of(5, 30, 100, 100, 500)) * MILLISECOND;
        return new SimPlan(
                seed,
                nodes,
                clients,
                think,
                settings(random),
                Sizes.SMALL,
                new SnapshotPolicy(1 << 20, random.pick(List.of(5, 30, 30, 200, 1_000_000))),
                network(random),
                new Clocks(
                        random.pick(List.of(0.0, 0.001, 0.05, 0.3)),
                        random.pick(List.of(1000L, 20_000L, 2 * MILLISECOND))),
                faults,
                random.pick(List.of(SECOND / 4, SECOND, 4 * SECOND)) * Math.max(1, faults.size()),
                duration(random, clients, think),
                random.withProbability(0.3));
    }

    /**
     * Picks a duration. Busier runs are shorter, so that no single run takes too much real time.
     */
    private static long duration(SeededRandom random, int clients, long think) {
        double requestsASecond = clients * (double) SECOND / think;
        long mean = (long) (SECOND * Math.max(5, Math.min(100, 4000 / (20 + requestsASecond))));
        return random.between(mean / 2, mean * 3 / 2);
    }

    private static Settings settings(SeededRandom random) {
        long heartbeat = random.pick(List.of(20, 50, 100)) * MILLISECOND;
        long electionTimeout = heartbeat * random.between(6, 10);
        if (random.withProbability(0.3)) {
            return Settings.of(electionTimeout, heartbeat);
        }
        return new Settings(
                electionTimeout,
                heartbeat,
                size(random, 300),
                size(random, 300),
                size(random, 300),
                size(random, 4000),
                size(random, 100),
                random.pick(List.of(0, 1, 10, 100)));
    }

    /** Picks a size limit that is small enough for a run to reach. */
    private static int size(SeededRandom random, int least) {
        return least + (int) random.exponential(random.pick(List.of(500, 5000, 50_000)));
    }

    private static Network network(SeededRandom random) {
        return random.withProbability(0.4)
                ? Network.GOOD
                : new Network(
                        random.between(100_000, 5 * MILLISECOND),
                        random.pick(List.of(0.0, 0.01, 0.1)),
                        random.pick(List.of(0.0, 0.01, 0.1)),
                        random.pick(List.of(0.0, 0.1, 0.5)),
                        random.pick(List.of(0.0, 1.0, 10.0)));
    }
}
