package io.raftctl.cluster;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.output.Output;
import io.raftctl.output.OutputFormat;

import java.time.Duration;
import java.util.concurrent.Callable;

/** {@code raftctl status}: prints a summary of the cluster and its nodes, once or repeatedly. */
public final class StatusCommand extends Verb implements Callable<Integer> {
    private static final String CLEAR = "\033[H\033[2J";

    private boolean watch;

    private Duration interval = Duration.ofSeconds(1);

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Shows the cluster at a glance.", "Exit code 0 if any node answered, else 3.");
        syntax.option("--watch").about("go on showing it until interrupted").flag(on -> watch = on);
        syntax.option("--interval")
                .label("DURATION")
                .about("between two looks with --watch (default 1s)")
                .takes(Duration.class, value -> interval = value);
        syntax.examples(
                "raftctl status",
                "raftctl status -o json",
                "raftctl status --watch -o jsonl",
                "raftctl -e 10.0.0.1:7001 status -o wide");
    }

    @Override
    public Integer call() {
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        try (ClusterProbe probe = new ClusterProbe(globals(), timeout)) {
            if (watch) {
                return watch(probe, timeout);
            }
            globals()
                    .output()
                    .print(new StatusDocument(
                            probe.view(ClusterProbe.MAX_LAG, timeout), System.currentTimeMillis()));
            return 0;
        }
    }

    private int watch(ClusterProbe probe, Duration timeout) {
        if (globals().format() == OutputFormat.JSON) {
            throw Failure.usage("an endless stream is no JSON document: use -o jsonl");
        }
        Output output = globals().output();
        boolean screen =
                globals().console().isTerminal("STDOUT") && !globals().format().isJson();
        while (true) {
            StatusDocument status = new StatusDocument(
                    probe.tryView(ClusterProbe.MAX_LAG, timeout), System.currentTimeMillis());
            if (screen) {
                output.write(CLEAR);
            }
            output.print(status);
            if (!screen && !globals().format().isJson()) {
                output.write("\n");
            }
            globals().pause(interval);
        }
    }
}
