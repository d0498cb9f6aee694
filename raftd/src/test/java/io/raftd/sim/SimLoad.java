package io.raftd.sim;

import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;

import io.raftd.node.SnapshotPolicy;
import io.raftd.raft.Settings;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/**
 * An overload of a simulated cluster, and the hardware that has to carry it. All of it is drawn
 * from a seed. Times are in ns.
 *
 * @param diskRate the bytes that a disk writes in a second
 * @param fsync the time that each write to the log takes in addition
 * @param linkRate the bytes that a link between two nodes carries in a second
 * @param crowds the clients that cause the overload
 * @param largest the size of the largest value that an occasional writer sends
 * @param leasesPerSecond how many leases are granted each second and never renewed
 * @param leasesAtOnce how many more of them run out at one moment
 * @param keysPerLease how many keys each of the latter has
 */
record SimLoad(
        long seed,
        int nodes,
        int diskRate,
        long fsync,
        int linkRate,
        List<Crowd> crowds,
        int largest,
        int leasesPerSecond,
        int leasesAtOnce,
        int keysPerLease) {
    private static final int MEGABYTE = 1_000_000;
    private static final int MAX_LEASED_KEYS = 300_000;

    /**
     * Equal clients at one node, each of which replaces a finished write with a new one at once.
     *
     * @param node 0 for the leader, and otherwise the number of a follower
     * @param inFlight the writes that each client has pending
     * @param cancels the share of the writes that their client gives up after a short time
     */
    record Crowd(int node, int clients, int inFlight, int valueBytes, double cancels) {}

    static SimLoad random(long seed) {
        SeededRandom random = new SeededRandom(seed).fork("load");
        int nodes = random.pick(List.of(1, 3, 3, 3, 3));
        long fsync =
                random.pick(List.of(1, 10, 10, 100, 1000, 2000, 4000, 10_000)) * MILLISECOND / 10;
        // A slow fsync shows best on a disk that is otherwise quick.
        int diskRate = (int) random.between(MEGABYTE, (fsync < SECOND / 10 ? 2L : 5L) * MEGABYTE);
        int leasesAtOnce = random.pick(List.of(0, 3000, 3000, 40_000));
        List<Crowd> crowds = new ArrayList<>();
        int count = 1 + random.below(3);
        for (int i = 0; i < count; i++) {
            crowds.add(crowd(random, nodes, random.between(diskRate, 6L * diskRate) / count));
        }
        if (random.withProbability(0.3)) {
            // Clients with fewer writes in flight keep overtaking those of the same size.
            crowds.add(new Crowd(crowds.get(0).node(), 8, 2, crowds.get(0).valueBytes(), 0));
        }
        return new SimLoad(
                seed,
                nodes,
                diskRate,
                fsync,
                random.pick(List.of(2, 10, 1000)) * MEGABYTE,
                crowds,
                random.pick(List.of(50_000, 100_000, MEGABYTE)),
                random.pick(List.of(0, 20, 100, 300)),
                leasesAtOnce,
                Math.min(
                        random.pick(List.of(0, 1, 30, 100)), MAX_LEASED_KEYS / (leasesAtOnce + 1)));
    }

    /** Draws a crowd whose pending writes have about this many bytes together. */
    private static Crowd crowd(SeededRandom random, int nodes, long bytes) {
        int valueBytes = random.pick(List.of(4000, 16_000, 16_000, 100_000, 500_000));
        int writes = (int) Math.max(1, bytes / valueBytes);
        int clients = Math.min(writes, random.pick(List.of(1, 8, writes, writes)));
        return new Crowd(
                random.below(nodes),
                clients,
                writes / clients,
                valueBytes,
                random.pick(List.of(0.0, 0.0, 0.2)));
    }

    /** Returns a plan without faults, whose election timeout suits the hardware. */
    SimPlan plan() {
        SimPlan calm = SimPlan.calm(seed, nodes);
        long timeout = fsync > 10 * MILLISECOND || linkRate < 10 * MEGABYTE ? 5 * SECOND : SECOND;
        return new SimPlan(
                seed,
                nodes,
                0,
                calm.think(),
                Settings.of(timeout, SECOND / 10),
                new SimPlan.Sizes(4 << 20, 32 << 20),
                SnapshotPolicy.DEFAULT,
                calm.network(),
                calm.clocks(),
                EnumSet.noneOf(Fault.class),
                calm.faultEvery(),
                0,
                false);
    }

    /**
     * Returns how long the load lasts. Its first half has the twenty fsyncs that a window needs to
     * grow.
     */
    long duration() {
        return 2 * Math.max(10 * SECOND, 20 * fsync);
    }

    /** Returns the bytes that all crowds have pending. */
    long crowdBytes() {
        return crowds.stream()
                .mapToLong(crowd -> (long) crowd.clients * crowd.inFlight * crowd.valueBytes)
                .sum();
    }

    /** Returns the size of the largest value that any client sends. */
    int largestValue() {
        return crowds.stream().mapToInt(Crowd::valueBytes).reduce(largest, Math::max);
    }
}
