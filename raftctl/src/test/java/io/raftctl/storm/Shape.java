package io.raftctl.storm;

import com.google.protobuf.ByteString;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * The data and the machines of one round of {@link ShapesIT}.
 *
 * @param heapsMiB the heap of each node
 * @param percentFull how much of the state's limit the keys take
 * @param leases how many leases share the keys that expire, or 0 if each key has its own
 */
record Shape(List<Integer> heapsMiB, int keyBytes, int valueBytes, int percentFull, int leases) {
    private static final int LARGEST_ITEM = 1536 << 10;
    private static final int ITEM_OVERHEAD = 128;

    static Shape draw(Random random) {
        int smallest = size(random, 128, random.nextInt(4) == 0 ? 1024 : 256);
        List<Integer> heaps =
                Arrays.asList(smallest, size(random, smallest, 1024), size(random, smallest, 1024));
        Collections.shuffle(heaps, random);
        int key = size(random, 8, 4096);
        return new Shape(
                heaps,
                key,
                size(random, 1, LARGEST_ITEM - key + 1) - 1,
                random.nextBoolean() ? 100 : random.nextInt(5, 100),
                size(random, 1, 201) - 1);
    }

    /** Draws each order of magnitude equally often, and each bound about once in eight times. */
    private static int size(Random random, int least, int most) {
        double exponent = Math.max(0, Math.min(1, random.nextDouble(-0.17, 1.17)));
        return (int) Math.round(least * Math.pow((double) most / least, exponent));
    }

    /** Returns how many items take this much of the state, rounded up. */
    long itemsIn(long bytes) {
        return bytes / (keyBytes + valueBytes + ITEM_OVERHEAD) + 1;
    }

    /** Returns a key. Keys sort by their numbers. */
    ByteString key(long number) {
        return ByteString.copyFromUtf8((10_000_000 + number) + "k".repeat(keyBytes - 8));
    }
}
