package io.raftctl.log;

import io.raftctl.cli.Globals;
import io.raftctl.cli.NodeArgument;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Syntax;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.storage.remote.ClusterLog;
import io.raftctl.storage.remote.RunningLog;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options that select a log: {@code --node} for a running node, or {@code --data-dir} for a
 * stopped node.
 */
final class LogSourceOptions {
    private final NodeArgument node;
    private final Option<Path> directory;
    private @Nullable ClusterView view;

    LogSourceOptions(Syntax syntax) {
        node = new NodeArgument(syntax, "the leader");
        directory = SharedOptions.dataDirectory(syntax);
    }

    /** Takes the argument if it is a number, and no member has it as its id. */
    @Nullable
    Long takeNumber(Globals globals) {
        String typed = node.typed();
        if (typed == null || !typed.matches("\\d{1,18}")) {
            return null;
        }
        if (directory.get() == null) {
            try (ClusterProbe probe = new ClusterProbe(globals)) {
                if (view(probe).member(typed) != null) {
                    return null;
                }
            }
        }
        node.forget();
        return Long.valueOf(typed);
    }

    /** Returns the stopped node's directory, or null if a running node is selected. */
    @Nullable
    Path directory() {
        if (directory.get() != null) {
            node.checkAbsent("--data-dir");
        }
        return directory.get();
    }

    /**
     * Opens the log of the node that {@code --node} selects. Without that option, uses the leader,
     * or any reachable node if no leader answers.
     */
    RunningLog open(ClusterProbe probe) {
        String name = node.name();
        return new RunningLog(
                probe.client(), name == null ? ClusterLog.nodes(view(probe)).getFirst() : name);
    }

    /** Returns the entries of all nodes, or only those of the node that the user has named. */
    ClusterLog withOlderEntries(Globals globals, ClusterProbe probe) {
        String name = node.name();
        return new ClusterLog(
                globals, probe, name == null ? ClusterLog.nodes(view(probe)) : List.of(name));
    }

    boolean namesNode() {
        return node.name() != null;
    }

    /** Returns the time by the leader's clock. */
    long nowMs(ClusterProbe probe) {
        return ClusterLog.nowMs(view(probe));
    }

    private ClusterView view(ClusterProbe probe) {
        if (view == null) {
            view = probe.view(Inquiry.STATUS);
        }
        return view;
    }
}
