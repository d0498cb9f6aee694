package io.raftd.raft;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures encoding and verifying a log record. The leader encodes each record once, and every
 * follower verifies it.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class EntryBench {
    private final byte[] command = Batches.command();
    private Entry entry = ThreeVoters.GENESIS;

    @Setup
    public void encodeOnce() {
        entry = encode();
        if (verify() != null) {
            throw new IllegalStateException(verify());
        }
    }

    /** Measures encoding and checksumming a record with a 256-byte payload. */
    @Benchmark
    public Entry encode() {
        return Entry.encode(EntryType.COMMAND, new Entry.Place(2, 1, 7, 0, 0), command);
    }

    /** Measures verifying an encoded record, as a node does after receiving or reading it. */
    @Benchmark
    public @Nullable String verify() {
        return Entry.defect(entry.buffer(), entry.offset(), entry.length());
    }
}
