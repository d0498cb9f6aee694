package io.raftctl.status;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.output.Output;
import io.raftctl.output.OutputFormat;
import io.raftctl.view.ClusterView;

import java.time.Duration;
import java.util.concurrent.Callable;

/** {@code raftctl status}: prints a summary of the cluster and its nodes, once or repeatedly. */
public final class StatusCommand extends Verb implements Callable<Integer> {
    private static final String CLEAR = "\033[H\033[2J";

    private boolean watch;

    private Duration interval = Duration.ofSeconds(1);

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Show the cluster and its nodes",
                "The first line shows the health, the leader, and how many more voters can fail."
                        + " LAG is the number of log entries that a node still has to receive.",
                "If nodes have raftd's --zone, the next line says which zones can fail.",
                "The field 'state' shows the memory used by all keys and client sessions,"
                        + " and the limit for that memory. A session is the cluster's record of"
                        + " one client's writes. The session ensures that a retried write takes"
                        + " effect only once.",
                "Use -o wide to see the cluster id, the feature level and more columns."
                        + " The level's 'max' is the highest that all members support.",
                "Exits with code 0 if any node answers, and with 3 otherwise.");
        SharedOptions.follow(syntax, "--watch")
                .about("refresh until interrupted")
                .flag(on -> watch = on);
        SharedOptions.interval(syntax)
                .about("time between refreshes with --follow (default 1s)")
                .takes(Duration.class, value -> interval = value);
        syntax.examples(
                "raftctl status",
                "raftctl status -o json",
                "raftctl status --follow -o jsonl",
                "raftctl -e 10.0.0.1:7001 status -o wide");
    }

    @Override
    public Integer call() {

        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        try (ClusterProbe probe =
                watch ? ClusterProbe.following(globals(), timeout) : new ClusterProbe(globals())) {
            if (watch) {
                return watch(probe);
            }
            globals().output().print(document(probe.view(Inquiry.HEALTH)));
            return 0;
        }
    }

    private int watch(ClusterProbe probe) {
        if (globals().format() == OutputFormat.JSON) {
            throw Failure.usage("--follow cannot be used with -o json").withNext("-o jsonl");
        }
        Output output = globals().output();
        boolean screen =
                globals().console().isTerminal("STDOUT") && !globals().format().isJson();
        while (true) {
            StatusDocument status = document(probe.view(Inquiry.HEALTH.quick()));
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

    private StatusDocument document(ClusterView view) {
        return new StatusDocument(
                view, globals().machine().currentTimeMillis(), SuggestedCommands.of(globals()));
    }
}
