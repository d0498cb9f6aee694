package io.raftctl.lab.playground;

import static io.raftctl.lab.playground.PlaygroundException.refused;

import io.raftctl.cli.process.Host;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
        layout.ports().forEach(port -> checkFree(port, "--base-port auto"));
        return layout;
    }

    boolean allows(PortLayout layout) {
        return layout.ports().size() == nodes
                && (basePort == null || layout.ports().equals(consecutive(basePort)));
    }

    /**
     * Returns the error for an existing playground whose node count or ports differ from the
     * requested values.
     */
    PlaygroundException mismatch(Path dir, PortLayout layout, String detail) {
        int count = layout.ports().size();
        String problem = count == nodes
                ? " has base port " + layout.ports().getFirst() + ", not " + basePort
                : " has " + Phrases.count(count, "node") + ", not " + nodes;
        String option = count == nodes ? "--base-port" : "--nodes";
        return new PlaygroundException(
                ErrorCode.REFUSED,
                "the playground in " + dir + problem,
                List.of(detail),
                "omit " + option + ", or change --dir");
    }

    private List<Integer> consecutive(int base) {
        return IntStream.range(base, base + nodes).boxed().toList();
    }

    /**
     * Fails if another process is using the port of an existing node. The error does not suggest a
     * different port for the node, because an existing node cannot change its port.
     */
    static void checkFree(int port) {
        checkFree(port, "stop that process, or use another --dir with --base-port auto");
    }

    private static void checkFree(int port, String next) {
        if (LoopbackPorts.isFree(port)) {
            return;
        }
        Host.Listener owner = Host.LOCAL.listener(port);
        throw refused(
                (owner == null ? "another process" : name(owner)) + " uses port " + port, next);
    }

    /** Names the program and its process. A node is named with its id, as in "raftd n1". */
    private static String name(Host.Listener owner) {
        Matcher node = Pattern.compile(" io[.]raftd[.]Main (?:.* )?--id[= ]([A-Za-z0-9._-]+)")
                .matcher(String.join(" ", Host.LOCAL.commandLine(owner.pid())));
        String program = node.find()
                ? "raftd " + node.group(1)
                : owner.program().replaceAll("\\p{Cntrl}", "?");
        return program + " (process " + owner.pid() + ")";
    }
}
