package io.raftctl.bench;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;

import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * {@code raftctl bench put}: measures the throughput and latency of writes, then verifies the
 * written values.
 */
final class BenchPutCommand extends Verb implements Callable<Integer> {
    private final LoadOptions options = new LoadOptions();

    private final LoadOptions.Intervals intervals = new LoadOptions.Intervals();
    private final BenchSession session = new BenchSession(this::globals);

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Measure writes",
                "Sends writes to the leader, for keys that start with bench/. At the end,"
                        + " verifies the last acknowledged write of each key and deletes"
                        + " the keys. The exit code is 9 if a value is wrong or missing.");
        options.describe(syntax);
        intervals.describe(syntax);
        session.describe(syntax);
        syntax.examples(
                "raftctl bench put",
                "raftctl bench put --size 64KiB --keys 100",
                "raftctl bench put --inflight 768 --warmup 20s --duration 30s -o json",
                "raftctl bench put --rate 5000 --distribution zipf");
    }

    @Override
    public Integer call() {
        Duration every = intervals.check(globals());
        LoadPlan plan = options.plan("put", 0, false);
        session.run(plan, () -> session.newRun(plan.keys(), plan.size()).measure(plan, every));
        return 0;
    }
}
