package io.raftd.storage.log;

import io.raftd.raft.Batches;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures sustained appends to a log that is stored in real files. The time includes zeroing file
 * space before it is used, and starting new segments (log files). It also includes deleting full
 * segments, as log compaction does in a real node.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class LogAppendBench {
    /** The number of entries per write. */
    @Param({"1", "64"})
    private int batch;

    /** Whether each append is fsynced, as in a real node. */
    @Param({"true", "false"})
    private boolean fsync;

    /** A directory on the disk that is to be measured. */
    @Param("target/jmh")
    private String directory = "";

    private FreshLog fresh;

    @Setup
    public void create() throws IOException {
        Batches.check(batch);
        fresh = new FreshLog(Path.of(directory), fsync);
    }

    /** Measures the time per entry with a 256-byte payload, including encoding and checksum. */
    @Benchmark
    @OperationsPerInvocation(Batches.ENTRIES)
    public void append() {
        for (int done = 0; done < Batches.ENTRIES; done += batch) {
            fresh.append(batch);
        }
        fresh.log.compact(fresh.lastIndex(), false);
    }

    @TearDown(Level.Iteration)
    public void check() {
        LogUsage stats = fresh.log.stats();
        if (stats.active().lastIndex() != fresh.lastIndex() || !stats.sealed().isEmpty()) {
            throw new IllegalStateException(stats + ", lastIndex " + fresh.lastIndex());
        }
    }

    @TearDown
    public void delete() throws IOException {
        fresh.close();
    }
}
