package io.raftctl.lab.bench;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Option;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.text.Phrases;
import io.raftd.units.Quantities;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl bench W1} to {@code W6}: runs a standard workload. Its parameters are fixed so
 * that results are comparable between systems.
 */
final class BenchWorkloadCommand extends Verb {
    private static final Duration WARMUP = Duration.ofSeconds(30);
    private static final Duration DURATION = Duration.ofSeconds(6);
    private static final Duration BIG_DURATION = Duration.ofSeconds(5);
    private static final int BIG = 64 << 10;
    private static final int BIG_KEYS = 100;
    private static final int BIG_CLIENTS = 4;
    private static final int BIG_MAX_REQUESTS = 24_000;

    /** The description of each workload for the help text. */
    static final Map<String, String> ABOUT = Map.of(
            "W1",
            "writes, one at a time",
            "W2",
            "writes, 64 in flight",
            "W3",
            "writes, 768 in flight",
            "W4",
            "linearizable reads, 64 in flight",
            "W5",
            "stale reads from all nodes",
            "W6",
            "writes of 64 KiB");

    private final String name;

    private final Value<Duration> warmup =
            syntax.duration("--warmup DURATION", """
            how long to warm up before measuring (default 30s). Workloads W1 to W6 all warm up in
            the same way: with 64 writes in flight for the first three quarters of this time, and
            then with one write at a time
            """).orElse(WARMUP);
    private final Option<Duration> duration;

    private final LoadOptions.Intervals intervals;
    private final BenchSession session;

    BenchWorkloadCommand(String name) {
        LoadPlan plan = plan(name, null);

        super(Effect.CHANGES_KEYS, """
                Measure %s
                Keeps %s in flight over %s to the cluster at --endpoints. Uses %s keys that start
                with bench/. The key size is 20 B, and the value size is %s. Verifies and deletes
                the keys at the end.
                $ raftctl bench %s
                $ raftctl bench %s --warmup 60s --duration 10s -o json
                """.formatted(
                        ABOUT.get(name),
                        Phrases.count(plan.inflight(), "request"),
                        Phrases.count(plan.clients(), "connection"),
                        plan.keys(),
                        Phrases.size(plan.size()),
                        name,
                        name));
        this.name = name;
        duration = syntax.duration(
                "--duration DURATION",
                plan.maxRequests() > 0
                        ? "how long to measure (default 5s). The run ends early if it reaches "
                                + plan.maxRequests() + " writes"
                        : "how long to measure (default 6s). After the warm-up, the"
                                + " workload runs for 1 s before measuring starts");
        intervals = new LoadOptions.Intervals(syntax);
        session = new BenchSession(syntax, this::globals);
    }

    @Override
    protected void run() {
        Duration every = intervals.check(globals());
        LoadPlan plan = plan(name, duration.get()).named(name);
        session.run(Math.max(plan.keys(), warming(1).keys()), () -> measure(plan, every));
    }

    private void measure(LoadPlan plan, @Nullable Duration every) {
        LoadRun load = of(plan);
        LoadRun before = plan.size() == BIG ? of(warming(1)) : load;
        before.apply(warming(64).lasting(Quantities.fraction(warmup.get(), 3, 4)), "Warming up");
        before.apply(warming(1).lasting(Quantities.fraction(warmup.get(), 1, 4)), "Warming up");
        if (!plan.writes()) {
            load.fill(plan.keys(), plan.size());
        }
        load.measure(plan, every);
    }

    private LoadRun of(LoadPlan plan) {
        return session.newRun(plan.keys(), plan.size());
    }

    private static LoadPlan warming(int inflight) {
        return LoadPlan.closed("put", inflight, false, WARMUP).withoutWarmup();
    }

    /** Returns the plan of the named workload. A null duration selects the default. */
    static LoadPlan plan(String name, @Nullable Duration given) {
        Duration time = given == null ? DURATION : given;
        return switch (name) {
            case "W1" -> LoadPlan.closed("put", 1, false, time);
            case "W2" -> LoadPlan.closed("put", 64, false, time);
            case "W3" -> LoadPlan.closed("put", 768, false, time);
            case "W4" -> LoadPlan.closed("get", 64, false, time);
            case "W5" -> LoadPlan.closed("get", 64, true, time);
            case "W6" ->
                LoadPlan.closed("put", 16, false, given == null ? BIG_DURATION : given)
                        .of(BIG_MAX_REQUESTS, BIG_CLIENTS, BIG, BIG_KEYS);
            default -> throw new IllegalArgumentException(name);
        };
    }
}
