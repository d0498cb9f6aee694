package io.raftd.kv;

import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.raft.model.Entry;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;

/** Measures puts and gets on key-value stores of different sizes. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class KeyValueStoreBench {
    /**
     * Measures a put that overwrites an existing key. The time includes decoding the log entry and
     * updating the client's session.
     */
    @Benchmark
    @OperationsPerInvocation(PutEntries.COUNT)
    public void put(PutEntries puts, Blackhole hole) {
        for (Entry entry : puts.entries()) {
            hole.consume(puts.store().apply(entry));
        }
    }

    /** Measures reading an existing key. */
    @Benchmark
    public QueryResult get(FilledStore filled) {
        return filled.store().query(new Query.Get(filled.nextKey()));
    }
}
