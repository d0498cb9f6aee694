package io.raftctl.lab.bench;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;

import java.time.Duration;

/**
 * {@code raftctl bench mixed}: measures a mix of reads and writes, and verifies the values that the
 * reads return.
 */
final class BenchMixedCommand extends Verb {
    private final LoadOptions options = new LoadOptions(syntax);
    private final LoadOptions.Intervals intervals = new LoadOptions.Intervals(syntax);
    private final BenchSession session = new BenchSession(syntax, this::globals);
    private final Value<Integer> reads = syntax.last()
            .integer("--reads N", "percentage of requests that are reads (default 90)")
            .orElse(90);

    BenchMixedCommand() {
        super(Effect.CHANGES_KEYS, """
                Measure reads and writes together
                Writes keys that start with bench/, then reads and overwrites them. Checks that each
                read sees the writes that were acknowledged before it started. At the end, verifies
                the last write of each key and deletes the keys.
                $ raftctl bench mixed
                $ raftctl bench mixed --reads 50 --distribution zipf --rate 2000
                """);
    }

    @Override
    protected void run() {
        LoadOptions.check("--reads", reads.get(), 0, 100);
        Duration every = intervals.check(globals());
        LoadPlan plan = options.plan("mixed", reads.get(), false);
        session.run(plan, () -> {
            LoadRun load = session.newRun(plan.keys(), plan.size());
            load.fill(plan.keys(), plan.size());
            load.measure(plan, every);
        });
    }
}
