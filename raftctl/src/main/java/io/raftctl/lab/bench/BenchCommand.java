package io.raftctl.lab.bench;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code raftctl bench}: the group of commands that measure a cluster's performance. */
public final class BenchCommand extends VerbGroup {
    public BenchCommand() {
        super("""
                Measure throughput and latency
                W1 to W10 are predefined workloads. W7, W8 and W9 start a temporary cluster on this
                machine. All other benchmarks use the cluster at --endpoints.

                Each benchmark writes keys such as bench/00000000000042. It refuses to start if such
                a key already holds your own data. At the end it deletes the keys that it wrote,
                even after an error or Ctrl-C. If it cannot delete them after a successful run, the
                exit code is 11.
                --keep leaves the keys in the cluster. Use --keep when several benchmarks run at
                once, so that no benchmark deletes keys that are still in use.
                $ raftctl bench put
                $ raftctl bench put --clients 8 --inflight 768 --duration 30s
                $ raftctl bench mixed --rate 5000
                $ raftctl bench get --stale -o json
                $ raftctl bench W7
                """);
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
