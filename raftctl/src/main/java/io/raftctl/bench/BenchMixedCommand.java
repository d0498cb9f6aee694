package io.raftctl.bench;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;

import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * {@code raftctl bench mixed}: measures a mix of reads and writes, and verifies the values that the
 * reads return.
 */
final class BenchMixedCommand extends Verb implements Callable<Integer> {
    private final LoadOptions options = new LoadOptions();

    private final LoadOptions.Intervals intervals = new LoadOptions.Intervals();
    private final BenchSession session = new BenchSession(this::globals);

    private int reads = 90;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Measure reads and writes together",
                "Writes keys that start with bench/, then reads and overwrites them. Checks"
                        + " that each read sees the writes that were acknowledged before it"
                        + " started. At the end, verifies the last write of each key and"
                        + " deletes the keys.");
        options.describe(syntax);
        intervals.describe(syntax);
        session.describe(syntax);
        syntax.option("--reads")
                .label("N")
                .about("percentage of requests that are reads (default 90)")
                .takes(Integer.class, value -> reads = value);
        syntax.examples(
                "raftctl bench mixed",
                "raftctl bench mixed --reads 50 --distribution zipf --rate 2000");
    }

    @Override
    public Integer call() {
        LoadOptions.check("--reads", reads, 0, 100);
        Duration every = intervals.check(globals());
        LoadPlan plan = options.plan("mixed", reads, false);
        session.run(plan, () -> {
            LoadRun load = session.newRun(plan.keys(), plan.size());
            load.fill(plan.keys(), plan.size());
            load.measure(plan, every);
        });
        return 0;
    }
}
