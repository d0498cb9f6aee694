package io.raftd.metrics;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts a node's requests, fsyncs and elections since the process started. Counters only grow, so
 * any two readings give a rate.
 */
public final class Counters {
    /** The available counters. */
    public enum Counter {
        /** Client reads that were answered. */
        READS,
        /** Client writes that were acknowledged. */
        WRITES,
        /** The total command size of the acknowledged writes. */
        WRITTEN_BYTES,
        /** Fsyncs of the log and the hard state. */
        FSYNCS,
        /** The total duration of the fsyncs, in ns. */
        FSYNC_NS,
        /** Elections in which this node was a candidate. */
        CAMPAIGNS,
        /** Elections that this node won. */
        ELECTIONS_WON,
        /** The number of times that this node learned of a leader or became leader itself. */
        LEADER_CHANGES
    }

    /** The map never changes after construction, so reading it needs no lock. */
    private final Map<Counter, AtomicLong> counts = new EnumMap<>(Counter.class);

    /** Creates counters that start at 0. */
    public Counters() {
        for (Counter counter : Counter.values()) {
            counts.put(counter, new AtomicLong());
        }
    }

    /** Adds a non-negative amount to a counter. */
    public void add(Counter counter, long amount) {
        if (amount < 0) {
            throw new IllegalArgumentException(counter + " cannot grow by " + amount);
        }
        of(counter).addAndGet(amount);
    }

    /** Returns a counter's value. Any thread may call this. */
    public long get(Counter counter) {
        return of(counter).get();
    }

    private AtomicLong of(Counter counter) {
        return Objects.requireNonNull(counts.get(counter));
    }
}
