package io.raftctl.lab.bench;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Verb;

import java.time.Duration;

/**
 * {@code raftctl bench get}: writes a set of keys, then measures the throughput and latency of
 * reads.
 */
final class BenchGetCommand extends Verb {
    private final LoadOptions options = new LoadOptions(syntax);
    private final LoadOptions.Intervals intervals = new LoadOptions.Intervals(syntax);
    private final BenchSession session = new BenchSession(syntax, this::globals);
    private final Flag stale =
            syntax.last().flag("--stale", "read from all nodes; the results may be stale");

    BenchGetCommand() {
        super(Effect.CHANGES_KEYS, """
                Measure reads
                Writes keys that start with bench/, reads them repeatedly, and deletes
                them. Linearizable reads go to the leader, and each result is verified. Stale reads
                go to all nodes.
                $ raftctl bench get
                $ raftctl bench get --stale --clients 9 -o json
                """);
    }

    @Override
    protected void run() {
        Duration every = intervals.check(globals());
        LoadPlan plan = options.plan("get", 100, stale.isSet());
        session.run(plan, () -> {
            LoadRun load = session.newRun(plan.keys(), plan.size());
            load.fill(plan.keys(), plan.size());
            load.measure(plan, every);
        });
    }
}
