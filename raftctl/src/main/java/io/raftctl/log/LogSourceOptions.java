package io.raftctl.log;

import io.raftctl.cli.Globals;
import io.raftctl.cli.NodeArgument;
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
    private final NodeArgument node = new NodeArgument();
    private @Nullable Path directory;

    void describe(Syntax syntax) {
        node.describe(syntax, "the leader");
        syntax.option("--data-dir")
                .label("DIR")
                .about("data directory of a stopped node")
                .takes(Path.class, value -> directory = value);
    }

    /** Returns the stopped node's directory, or null if a running node is selected. */
    @Nullable
    Path directory() {
        if (directory != null) {
            node.checkAbsent("--data-dir");
        }
        return directory;
    }

    /**
     * Opens the log of the node that {@code --node} selects. Without that option, uses the leader,
     * or any reachable node if no leader answers.
     */
    RemoteLog open(Globals globals) {
        String name = node.name();
        ClusterProbe probe = new ClusterProbe(globals, globals.timeout(Globals.REQUEST_TIMEOUT));
        return new RemoteLog(probe, name == null ? choose(globals, probe) : name);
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
