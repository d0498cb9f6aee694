package io.raftd.storage.log;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures encoding an {@link io.raftd.storage.log.FsyncMark}. Every write to the log includes such
 * a mark. The mark records that the previous batch of entries is durable.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class FsyncMarkBench {
    private long position = 4096;

    /** Measures encoding and checksumming one mark. */
    @Benchmark
    public byte[] encode() {
        position += 400;
        return new FsyncMark(7, position, 7).encode(position);
    }
}
