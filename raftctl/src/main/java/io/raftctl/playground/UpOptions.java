package io.raftctl.playground;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses the options of {@code raftctl playground} and {@code playground up}, and starts the local
 * cluster that the options describe.
 */
final class UpOptions {
    private static final int MAX_PORT = 65535;
    private static final int DEFAULT_NODES = 3;
    private static final String DEFAULT_PORT = "7001";

    private @Nullable Integer nodes;
    private @Nullable String basePort;
    private boolean detach;

    void describe(Syntax syntax) {
        syntax.option("--nodes")
                .label("N")
                .about("how many (default: as the directory has them, else 3)")
                .takes(Integer.class, value -> nodes = value);
        syntax.option("--base-port")
                .label("PORT")
                .about("port of the first node, the others use the next ones; auto: any free ones"
                        + " (default: as the directory has them, else 7001)")
                .takes(String.class, value -> basePort = value);
        syntax.option("--detach")
                .about("return when a leader serves, and leave it running")
                .flag(on -> detach = on);
    }

    int up(Globals globals, DirectoryOption directory) {
        checkNodes(nodes == null ? DEFAULT_NODES : nodes);
        NodeLauncher.Settings settings = directory.settings();
        Optional<NodeLauncher> launcher =
                Playground.up(directory.path(), plan(directory.path()), settings);
        if (launcher.isEmpty()) {
            globals.output().print(PlaygroundDocument.of(directory.open(), "unchanged"));
            return 0;
        }
        if (detach) {
            launcher.get().detach();
        }
        globals.output().print(PlaygroundDocument.of(directory.open(), "a leader serves"));
        if (!detach) {
            globals.say("Ctrl-C stops the nodes");
            launcher.get().awaitDown();
        }
        return 0;
    }

    /**
     * Returns the requested node count and ports. If the directory already holds a cluster, omitted
     * options default to that cluster's values.
     */
    private RequestedLayout plan(Path dir) {
        boolean exists = Playground.exists(dir);
        int count = exists ? Playground.in(dir).nodes().size() : DEFAULT_NODES;
        String port = exists ? "auto" : DEFAULT_PORT;
        return plan(nodes == null ? count : nodes, basePort == null ? port : basePort);
    }

    static RequestedLayout plan(int nodes, String basePort) {
        checkNodes(nodes);
        return new RequestedLayout(nodes, port(nodes, basePort));
    }

    private static void checkNodes(int nodes) {
        if (nodes < 1 || nodes > RequestedLayout.MAX_NODES) {
            throw Failure.usage(
                    "--nodes " + nodes + " is not within 1 to " + RequestedLayout.MAX_NODES);
        }
    }

    private static @Nullable Integer port(int nodes, String basePort) {
        if (basePort.equals("auto")) {
            return null;
        }
        int highest = MAX_PORT - nodes + 1;
        try {
            int port = Integer.parseInt(basePort);
            if (port >= 1 && port <= highest) {
                return port;
            }
        } catch (NumberFormatException e) {
            throw Failure.usage("--base-port '" + basePort + "' is neither a port nor auto");
        }
        throw Failure.usage("--base-port " + basePort + " is not within 1 to " + highest);
    }
}
