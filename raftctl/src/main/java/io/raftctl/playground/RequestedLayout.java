package io.raftctl.playground;

import static io.raftctl.playground.PlaygroundException.refused;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The node count and ports that the user requested for a playground (a cluster on this machine).
 *
 * @param basePort the first of the nodes' consecutive ports, or null to pick free ports
 */
public record RequestedLayout(int nodes, @Nullable Integer basePort) {
    /** The most nodes that a playground may have. */
    public static final int MAX_NODES = 9;

    /** Chooses the ports for a new playground. Fails if a requested port is in use. */
    PortLayout choose() {
        if (basePort == null) {
            return new PortLayout(LoopbackPorts.free(nodes));
        }
        PortLayout layout = new PortLayout(consecutive(basePort));
        layout.ports().forEach(RequestedLayout::checkFree);
        return layout;
    }

    boolean allows(PortLayout layout) {
        return layout.ports().size() == nodes
                && (basePort == null || layout.ports().equals(consecutive(basePort)));
    }

    private List<Integer> consecutive(int base) {
        return IntStream.range(base, base + nodes).boxed().toList();
    }

    static void checkFree(int port) {
        if (LoopbackPorts.isFree(port)) {
            return;
        }
        Long pid = LoopbackPorts.owner(port);
        String owner = pid == null
                ? "a process that can't be seen from here"
                : Processes.name(pid) + " (process " + pid + ")";
        throw refused("port " + port + " is in use by " + owner
                + "; stop it, or choose others with --base-port");
    }
}
