package io.raftd.client;

import io.raftd.protocol.wire.Session;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.BitSet;

/**
 * Assigns sequence numbers to the writes of one session, so that the cluster can detect retries.
 * Numbers start at 1. Every pending write has a number from {@code firstIncomplete} up to, but
 * excluding, {@code next}.
 */
final class ClientSession {
    /** A pending write's sequence number must be less than {@code firstIncomplete + WINDOW}. */
    static final int WINDOW = 1024;

    private final long high;
    private final long low;
    private final long clusterTimeMs;
    private final BitSet completed = new BitSet(WINDOW);
    private long firstIncomplete = 1;
    private long next = 1;

    /** Creates a session from its 128-bit id and the latest known value of the cluster's clock. */
    ClientSession(long high, long low, long clusterTimeMs) {
        this.high = high;
        this.low = low;
        this.clusterTimeMs = clusterTimeMs;
    }

    /**
     * Creates a session with a random id. The id comes directly from /dev/urandom, because
     * SecureRandom adds 25 ms to a CLI command's startup time.
     */
    static ClientSession random(long clusterTimeMs) {
        byte[] id = new byte[16];
        if (!readRandom(id)) {
            new SecureRandom().nextBytes(id);
        }
        ByteBuffer words = ByteBuffer.wrap(id);
        return new ClientSession(words.getLong(), words.getLong(), clusterTimeMs);
    }

    private static boolean readRandom(byte[] to) {
        try (InputStream in = new FileInputStream("/dev/urandom")) {
            return in.readNBytes(to, 0, to.length) == to.length;
        } catch (IOException none) {
            return false;
        }
    }

    /** Returns whether the window has space for another write. */
    boolean hasSpace() {
        return next - firstIncomplete < WINDOW;
    }

    /** Returns the sequence number for a new write. */
    long begin() {
        if (!hasSpace()) {
            throw new IllegalStateException(
                    "sequence " + next + " >= firstIncomplete " + firstIncomplete + " + " + WINDOW);
        }
        return next++;
    }

    /** Marks a write as complete. The client will not retry it, whatever its outcome was. */
    void end(long sequence) {
        if (sequence < firstIncomplete || sequence >= next) {
            throw new IllegalStateException("sequence " + sequence + " is not within "
                    + firstIncomplete + " to " + (next - 1));
        }
        completed.set((int) (sequence % WINDOW));
        while (firstIncomplete < next && completed.get((int) (firstIncomplete % WINDOW))) {
            completed.clear((int) (firstIncomplete % WINDOW));
            firstIncomplete++;
        }
    }

    /** Returns the session header for the write with this sequence number. */
    Session stamp(long sequence) {
        return Session.newBuilder()
                .setHigh(high)
                .setLow(low)
                .setSequence(sequence)
                .setFirstIncomplete(firstIncomplete)
                .setClusterTimeMs(clusterTimeMs)
                .build();
    }
}
