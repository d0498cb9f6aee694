package io.raftctl.lab.bench;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Option;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.text.Phrases;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * {@code raftctl bench W9}: measures the resident memory of a temporary cluster's nodes, when idle
 * and after a write load.
 */
final class BenchMemoryCommand extends Verb {
    private static final Duration IDLE = Duration.ofMillis(1500);
    private static final long MIB = 1024;

    private final Value<Duration> warmup =
            syntax.duration("--warmup DURATION", """
            how long to warm up before workload W3 starts (default 30s). The warm-up keeps 64 writes
            in flight
            """).orElse(Duration.ofSeconds(30));
    private final Value<Duration> duration = syntax.duration(
                    "--duration DURATION", "how long workload W3 runs (default 6s)")
            .orElse(Duration.ofSeconds(6));
    private final Option<Path> dir = syntax.path("--dir DIR", """
            create the temporary cluster under DIR (default: the system's temporary directory)
            """);

    BenchMemoryCommand() {
        super(Effect.CHANGES_LOCAL, """
                Measure the memory that raftd uses
                Starts a temporary cluster and reads the resident memory (VmRSS) of each node: once
                when idle, and once after running the write workload W3. Deletes the cluster at the
                end.
                $ raftctl bench W9
                $ raftctl bench W9 --warmup 60s -o json
                """);
    }

    @Override
    protected void run() {
        List<Long> idle;
        List<Long> loaded;
        int leader;
        try (BenchCluster cluster = BenchCluster.start(globals(), dir.get())) {
            Deadline.after(IDLE).sleep();
            idle = resident(cluster);
            LoadPlan plan = BenchWorkloadCommand.plan("W3", duration.get());
            LoadRun load = new LoadRun(globals(), cluster.reach(), plan.keys(), plan.size());
            load.apply(BenchWorkloadCommand.plan("W2", warmup.get()), "Warming up");
            load.apply(plan, "W3");
            loaded = resident(cluster);
            leader = cluster.nodes().indexOf(cluster.leader());
        }
        String text = "the leader uses " + idle.get(leader) / MIB + " MiB when idle and "
                + loaded.get(leader) / MIB + " MiB after workload W3\nAll nodes: "
                + Phrases.and(inMiB(idle)) + " MiB when idle; " + Phrases.and(inMiB(loaded))
                + " MiB after workload W3";
        print(new TimingReport(
                "W9",
                "memory",
                "RssKib",
                loaded,
                text,
                json -> json.numbers("idleRssKib", idle)
                        .put("leaderIdleRssKib", idle.get(leader))
                        .put("leaderRssKib", loaded.get(leader))));
    }

    private static List<Long> resident(BenchCluster cluster) {
        return cluster.nodes().stream().map(BenchCluster::residentKiB).toList();
    }

    private static List<Long> inMiB(List<Long> kib) {
        return kib.stream().map(each -> each / MIB).toList();
    }
}
