package io.raftctl.bench;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code raftctl bench}: the group of commands that measure a cluster's performance. */
public final class BenchCommand extends VerbGroup {
    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Measures throughput and latency, and verifies what it wrote.",
                "put, get, mixed, W1 to W6 and W10 run on the cluster that --endpoints"
                        + " names; W7, W8"
                        + " and W9, which kill, start or weigh nodes, on one of their own.");
        syntax.examples(
                "raftctl bench put",
                "raftctl bench put --clients 8 --inflight 768 --duration 30s",
                "raftctl bench mixed --rate 5000",
                "raftctl bench get --stale -o json",
                "raftctl bench W7");
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("put")) return new BenchPutCommand();
        if (name.is("get")) return new BenchGetCommand();
        if (name.is("mixed")) return new BenchMixedCommand();
        for (String workload : List.of("W1", "W2", "W3", "W4", "W5", "W6")) {
            if (name.is(workload)) return new BenchWorkloadCommand(workload);
        }
        if (name.is("W7")) return new BenchFailoverCommand();
        if (name.is("W8")) return new BenchRestartCommand();
        if (name.is("W9")) return new BenchMemoryCommand();
        if (name.is("W10")) return new BenchStartupCommand();
        return null;
    }
}
