package io.raftctl.load;

import io.raftctl.load.StoreClient.Api;
import io.raftd.sim.SeededRandom;

import java.util.ArrayList;
import java.util.List;

/**
 * An overload of three real nodes, of which n1 leads, and the disks that have to carry it. All of
 * it is drawn from a seed.
 *
 * @param megabytesPerSecond how fast a disk writes
 * @param crowds the clients that cause the overload
 * @param largest the size of the values of a client that writes one at a time
 * @param leasesPerSecond how many leases are granted each second and never renewed
 */
record Mix(
        long seed,
        int megabytesPerSecond,
        int fsyncMs,
        List<Crowd> crowds,
        int largest,
        int leasesPerSecond) {
    static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final int MEGABYTE = 1_000_000;
    private static final int MAX_CLIENTS = 120;

    /** Has more writes in flight than a node with the heap of {@link #heapMiB} can hold. */
    private static final int FLOOD_BYTES = 30 * MEGABYTE;

    /**
     * Equal clients, each of which replaces a finished write with a new one at once.
     *
     * @param node where they connect. A native client goes on to the leader.
     * @param inFlight the writes that each client has pending
     */
    record Crowd(Api api, String node, int clients, int inFlight, int valueBytes) {
        long bytes() {
            return (long) clients * inFlight * valueBytes;
        }

        boolean isFlood() {
            return bytes() >= FLOOD_BYTES;
        }
    }

    static Mix random(long seed) {
        SeededRandom random = new SeededRandom(seed).fork("mix");
        int rate = (int) random.between(1, 3);
        List<Crowd> crowds = new ArrayList<>();
        int count = 1 + random.below(3);
        for (int i = 0; i < count; i++) {
            crowds.add(crowd(random, random.between(2, 5) * rate * MEGABYTE / count));
        }
        if (random.withProbability(0.15)) {
            crowds.add(new Crowd(Api.ETCD, random.pick(NODES), 8, 250, 15_000));
        }
        return new Mix(
                seed,
                rate,
                random.pick(List.of(0, 0, 10, 100, 700)),
                crowds,
                random.pick(List.of(100_000, 300_000, MEGABYTE)),
                random.pick(List.of(0, 100, 400)));
    }

    /** Draws a crowd whose pending writes have about this many bytes together. */
    private static Crowd crowd(SeededRandom random, long bytes) {
        int valueBytes = random.pick(List.of(8000, 16_000, 16_000, 100_000, 500_000));
        int writes = (int) Math.max(1, bytes / valueBytes);
        int clients = Math.min(writes, random.pick(List.of(1, 8, MAX_CLIENTS, MAX_CLIENTS)));
        return new Crowd(
                random.pick(List.of(Api.NATIVE, Api.ETCD, Api.ETCD)),
                random.pick(NODES),
                clients,
                writes / clients,
                valueBytes);
    }

    /** Returns the bytes that all crowds have pending. */
    long crowdBytes() {
        return crowds.stream().mapToLong(Crowd::bytes).sum();
    }

    int heapMiB() {
        return crowds.stream().anyMatch(Crowd::isFlood) ? 256 : 512;
    }

    /** Returns the bytes that are in the log at once: a window, and the write that overfills it. */
    long turn() {
        int value = crowds.stream().mapToInt(Crowd::valueBytes).reduce(largest, Math::max);
        return Math.max(512 << 10, 2L * megabytesPerSecond * MEGABYTE / 5) + value;
    }
}
