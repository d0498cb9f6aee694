package io.raftctl.cluster;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.view.ClusterView;

import org.jspecify.annotations.Nullable;

/**
 * The option {@code --max-lag} of {@code raftctl health} and {@code raftctl doctor}. It sets how
 * many log entries a voter may lag behind the leader and still count as healthy.
 */
public final class MaxLagOption {
    private @Nullable Long entries;

    public void describe(Syntax syntax) {
        syntax.option("--max-lag")
                .label("N")
                .about("maximum lag of a healthy voter, in log entries (default: what the cluster"
                        + " writes in 2s)")
                .takes(Long.class, value -> entries = value);
    }

    /** Returns the option's value. Fails if the value is negative. */
    public long entries() {
        if (entries == null) {
            return ClusterView.LAG_BY_TIME;
        }
        if (entries < 0) {
            throw Failure.usage("--max-lag " + entries + " is negative")
                    .withNext("use 0 or more, such as --max-lag 1000");
        }
        return entries;
    }
}
