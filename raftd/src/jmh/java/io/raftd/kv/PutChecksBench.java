package io.raftd.kv;

import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.tree.Cell;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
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
 * Measures two overheads of each put: updating the state digest (a hash of the whole store), and
 * detecting duplicate writes.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class PutChecksBench {
    private static final UUID SESSION = new UUID(7, 7);
    private static final CommandResult DONE = new CommandResult.Written(1, true, 0);

    private final byte[] key = new byte[16];
    private final byte[] value = new byte[256];
    private final Sessions sessions = new Sessions();
    private long sequence;

    /** Measures hashing an item's key, value and revisions for the digest. */
    @Benchmark
    public long digest() {
        return Cell.of(key, value, 1, 2, 2, 0).hash();
    }

    /**
     * Measures duplicate detection: looking up the client's session, caching the result and
     * updating the session's hash.
     */
    @Benchmark
    public @Nullable CommandResult session() {
        sequence++;
        SessionStamp stamp = new SessionStamp(SESSION, sequence, sequence, 0);
        CommandResult known = sessions.admit(stamp, 1);
        sessions.record(stamp, DONE);
        return known;
    }
}
