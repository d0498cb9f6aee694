package io.raftctl.lab.bench;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;

import java.time.Duration;

/**
 * {@code raftctl bench put}: measures the throughput and latency of writes, then verifies the
 * written values.
 */
final class BenchPutCommand extends Verb {
    private final LoadOptions options = new LoadOptions(syntax);
    private final LoadOptions.Intervals intervals = new LoadOptions.Intervals(syntax);
    private final BenchSession session = new BenchSession(syntax, this::globals);

    BenchPutCommand() {
        super(Effect.CHANGES_KEYS, """
                Measure writes
                Sends writes to the leader, for keys that start with bench/. At the end, verifies
                the last acknowledged write of each key and deletes the keys. The exit code is 9 if
                a value is wrong or missing.
                $ raftctl bench put
                $ raftctl bench put --size 64KiB --keys 100
                $ raftctl bench put --inflight 768 --warmup 20s --duration 30s -o json
                $ raftctl bench put --rate 5000 --distribution zipf
                """);
    }

    @Override
    protected void run() {
        Duration every = intervals.check(globals());
        LoadPlan plan = options.plan("put", 0, false);
        session.run(plan, () -> session.newRun(plan.keys(), plan.size()).measure(plan, every));
    }
}
