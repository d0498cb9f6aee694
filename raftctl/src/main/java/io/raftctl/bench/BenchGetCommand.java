package io.raftctl.bench;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;

import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * {@code raftctl bench get}: writes a set of keys, then measures the throughput and latency of
 * reads.
 */
final class BenchGetCommand extends Verb implements Callable<Integer> {
    private final LoadOptions options = new LoadOptions();

    private final LoadOptions.Intervals intervals = new LoadOptions.Intervals();
    private final BenchSession session = new BenchSession(this::globals);

    private boolean stale;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Measure reads",
                "Writes keys that start with bench/, reads them repeatedly, and deletes"
                        + " them. Linearizable reads go to the leader, and each result is"
                        + " verified. Stale reads go to all nodes.");
        options.describe(syntax);
        intervals.describe(syntax);
        session.describe(syntax);
        syntax.option("--stale")
                .about("read from all nodes; the results may be stale")
                .flag(on -> stale = on);
        syntax.examples("raftctl bench get", "raftctl bench get --stale --clients 9 -o json");
    }

    @Override
    public Integer call() {
        Duration every = intervals.check(globals());
        LoadPlan plan = options.plan("get", 100, stale);
        session.run(plan, () -> {
            LoadRun load = session.newRun(plan.keys(), plan.size());
            load.fill(plan.keys(), plan.size());
            load.measure(plan, every);
        });
        return 0;
    }
}
