package io.raftctl.log;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cluster.ClusterProbe;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The options that select a log: {@code --node} for a running node, or {@code --data-dir} for a
 * stopped node.
 */
final class LogSourceOptions {
    private @Nullable String node;
    private @Nullable Path directory;

    void describe(Syntax syntax) {
        syntax.option("--node")
                .label("ID")
                .about("id or address of the node (default: the leader)")
                .takes(String.class, value -> node = value);
        syntax.option("--data-dir")
                .label("DIR")
                .about("the data directory of a node that is stopped")
                .takes(Path.class, value -> directory = value);
    }

    /** Returns the stopped node's directory, or null if a running node is selected. */
    @Nullable
    Path directory() {
        if (directory != null && node != null) {
            throw Failure.usage("--node and --data-dir exclude each other");
        }
        return directory;
    }

    /**
     * Opens the log of the node that {@code --node} selects. Without that option, uses the leader,
     * or any reachable node if no leader answers.
     */
    RemoteLog open(Globals globals) {
        ClusterProbe probe = new ClusterProbe(globals, globals.timeout(Globals.REQUEST_TIMEOUT));
        return new RemoteLog(probe, node == null ? choose(globals, probe) : node);
    }

    private static String choose(Globals globals, ClusterProbe probe) {
        ClusterView view =
                probe.view(ClusterProbe.MAX_LAG, globals.timeout(Globals.REQUEST_TIMEOUT));
        NodeView leader = view.leaderNode();
        return leader != null
                ? leader.name()
                : view.nodes().stream()
                        .filter(NodeView::isReachable)
                        .map(NodeView::name)
                        .findFirst()
                        .orElseThrow();
    }
}
