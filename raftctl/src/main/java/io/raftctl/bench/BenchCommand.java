package io.raftctl.bench;

import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import java.util.List;

/** {@code raftctl bench}: the group of commands that measure a cluster's performance. */
public final class BenchCommand implements Verb, VerbGroup {
    private final Globals globals;

    public BenchCommand(Globals globals) {
        this.globals = globals;
    }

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
    public List<String> names() {
        return List.of(
                "put", "get", "mixed", "W1", "W2", "W3", "W4", "W5", "W6", "W7", "W8", "W9", "W10");
    }

    @Override
    public Verb create(String name) {
        return switch (name) {
            case "put" -> new BenchPutCommand(globals);
            case "get" -> new BenchGetCommand(globals);
            case "mixed" -> new BenchMixedCommand(globals);
            case "W1", "W2", "W3", "W4", "W5", "W6" -> new BenchWorkloadCommand(globals, name);
            case "W7" -> new BenchFailoverCommand(globals);
            case "W8" -> new BenchRestartCommand(globals);
            case "W9" -> new BenchMemoryCommand(globals);
            case "W10" -> new BenchStartupCommand(globals);
            default -> throw new IllegalArgumentException(name);
        };
    }
}
