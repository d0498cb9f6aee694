package io.raftctl.cluster;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Option;
import io.raftctl.cli.Syntax;
import io.raftctl.cluster.view.ClusterView;

/**
 * The option {@code --max-lag} of {@code raftctl health} and {@code raftctl doctor}. It sets how
 * many log entries a voter may lag behind the leader and still count as healthy.
 */
public final class MaxLagOption {
    private final Option<Long> entries;

    public MaxLagOption(Syntax syntax) {
        entries = syntax.number("--max-lag N", """
                maximum lag of a healthy voter, in log entries (default: what the cluster writes in
                2s)
                """);
    }

    /** Returns the option's value. Fails if the value is negative. */
    public long entries() {
        if (entries.get() == null) {
            return ClusterView.LAG_BY_TIME;
        }
        if (entries.get() < 0) {
            throw Failure.usage("--max-lag " + entries.get() + " is negative")
                    .withNext("use 0 or more, such as --max-lag 1000");
        }
        return entries.get();
    }
}
