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

    private boolean stale;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Reads keys below bench/, once it has written them.",
                "Linearizable reads go to the leader and are compared with what was"
                        + " written; stale ones"
                        + " go to all nodes.");
        options.describe(syntax);
        intervals.describe(syntax);
        syntax.option("--stale")
                .about("take each node's word, which may be behind")
                .flag(on -> stale = on);
        syntax.examples("raftctl bench get", "raftctl bench get --stale --clients 9 -o json");
    }

    @Override
    public Integer call() {
        Duration every = intervals.check(globals());
        LoadPlan plan = options.plan("get", 100, stale);
        LoadRun load = new LoadRun(globals(), plan.keys(), plan.size()).checkService();
        load.fill(plan.keys(), plan.size());
        load.measure(plan, every);
        return 0;
    }
}
