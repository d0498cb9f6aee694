package io.raftd.raft;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.StoredState;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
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
import org.openjdk.jmh.infra.Blackhole;

/**
 * Measures a follower's consensus core under load, without I/O. Each turn (event loop iteration)
 * completes the previous disk write, handles one AppendEntries, and produces the reply and the
 * committed entries.
 *
 * <p>The benchmark reuses the same {@value #LOG} entries. They therefore stay in the CPU cache.
 * This is realistic, because a real follower works on entries that it has just decoded. After the
 * last entry, the benchmark starts over with a new follower. Creating that follower is part of the
 * measured time.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class FollowerBench {
    private static final int LOG = 4096;
    private static final StoredState EMPTY = new StoredState(
            new HardState(1, ThreeVoters.N1), null, LogSummary.of(ThreeVoters.GENESIS));

    private final LongUnaryOperator randomness = new SplittableRandom(1)::nextLong;
    private final List<AppendEntries> messages = new ArrayList<>();

    /** The number of entries per message. */
    @Param({"1", "64"})
    private int batch;

    private Raft raft;
    private Ready last;
    private int next;
    private long now;

    @Setup
    public void encode() {
        Batches.check(batch);
        EntryChain chain = new EntryChain();
        for (int i = 0; i < LOG; i += batch) {
            Entry prev = chain.last();
            messages.add(new AppendEntries(
                    ThreeVoters.N1,
                    ThreeVoters.N2,
                    1,
                    prev.index(),
                    prev.term(),
                    prev.index(),
                    0,
                    0,
                    0,
                    null,
                    chain.add(Batches.command(), batch)));
        }
        begin();
    }

    private void begin() {
        raft = new Raft(ThreeVoters.N2, InstantLeader.SETTINGS, randomness, EMPTY, now);
        last = raft.ready(true);
        next = 0;
    }

    /** Measures the time per entry. Entries have 256-byte payloads and are already decoded. */
    @Benchmark
    @OperationsPerInvocation(Batches.ENTRIES)
    public void append(Blackhole hole) {
        for (int done = 0; done < Batches.ENTRIES; done += batch) {
            if (next == messages.size()) {
                begin();
            }
            turn();
            hole.consume(last);
        }
    }

    private void turn() {
        now += InstantLeader.TURN;
        raft.advance(now, now / 1_000_000);
        if (last.write() != null) {
            raft.persisted(last.write().id());
        }
        raft.step(messages.get(next++));
        last = raft.ready(true);
    }

    /** Checks that all entries were appended, and that only the last batch is uncommitted. */
    @TearDown(Level.Iteration)
    public void check() {
        long expected = 1 + (long) next * batch;
        if (raft.lastIndex() != expected || raft.commit() != expected - batch) {
            throw new IllegalStateException("commitIndex " + raft.commit() + ", lastIndex "
                    + raft.lastIndex() + " of " + expected);
        }
    }
}
