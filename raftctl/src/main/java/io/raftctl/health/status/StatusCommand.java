package io.raftctl.health.status;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Globals;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Output;
import io.raftctl.cli.output.OutputFormat;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;

import java.time.Duration;

/** {@code raftctl status}: prints a summary of the cluster and its nodes, once or repeatedly. */
public final class StatusCommand extends Verb {
    private static final String CLEAR = "\033[H\033[2J";

    private final Flag watch = SharedOptions.follow(syntax, "--watch", "refresh until interrupted");
    private final Value<Duration> interval = SharedOptions.interval(
                    syntax, "time between refreshes with --follow (default 1s)")
            .orElse(Duration.ofSeconds(1));

    public StatusCommand() {
        super(Effect.READS_CLUSTER, """
                Show the cluster and its nodes
                The first line shows the health, the leader, and how many more voters can fail. LAG
                is the number of log entries that a node still has to receive.
                If the nodes were started with --zone, the second line says which zones the cluster
                can afford to lose.
                The field 'state' shows the memory used by all keys and client sessions, and the
                limit for that memory. A session is the cluster's record of one client's writes. The
                session ensures that a retried write takes effect only once.
                Use -o wide to see the cluster id, the feature level and more columns. Next to the
                feature level, 'max' is the highest level that all members support.
                Exits with code 0 if any node answers, and with 3 otherwise.
                $ raftctl status
                $ raftctl status -o json
                $ raftctl status --follow -o jsonl
                $ raftctl -e 10.0.0.1:7001 status -o wide
                """);
    }

    @Override
    protected void run() {

        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        try (ClusterProbe probe = watch.isSet()
                ? ClusterProbe.following(globals(), timeout)
                : new ClusterProbe(globals())) {
            if (watch.isSet()) {
                watch(probe);
            } else {
                print(document(probe.view(Inquiry.HEALTH)));
            }
        }
    }

    private void watch(ClusterProbe probe) {
        if (globals().format() == OutputFormat.JSON) {
            throw Failure.usage("--follow cannot be used with -o json").withNext("-o jsonl");
        }
        Output output = globals().output();
        boolean screen = globals().console().isTerminal("STDOUT")
                && !"dumb".equals(globals().console().environment().get("TERM"))
                && !globals().format().isJson();
        while (true) {
            StatusDocument status = document(probe.view(Inquiry.HEALTH.quick()));
            if (screen) {
                output.write(CLEAR);
            }
            output.print(status);
            if (!screen && !globals().format().isJson()) {
                output.write("\n");
            }
            globals().pause(interval.get());
        }
    }

    private StatusDocument document(ClusterView view) {
        return new StatusDocument(
                view, globals().machine().currentTimeMillis(), SuggestedCommands.of(globals()));
    }
}
