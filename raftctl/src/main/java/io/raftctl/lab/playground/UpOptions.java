package io.raftctl.lab.playground;

import io.raftctl.access.tls.CaDirectory;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Option;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.TlsOptions;
import io.raftctl.cli.output.OutputFormat;
import io.raftd.protocol.Endpoint;
import io.raftd.text.ShellWord;
import io.raftd.units.Quantities;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Parses the options of {@code raftctl playground} and {@code playground up}, and starts the local
 * cluster that the options describe.
 */
final class UpOptions {
    private static final int MAX_PORT = 65535;
    private static final int DEFAULT_NODES = 3;
    private static final String DEFAULT_PORT = "7001";
    private static final String PORT_ADVICE = "--base-port 7001 or --base-port auto";

    private final Option<Integer> nodes;
    private final Option<String> basePort;
    private final Flag detach;
    private final Syntax redefined = new Syntax();
    private final Flag tls = redefined.flag("--tls", "create certificates and require TLS");

    UpOptions(Syntax syntax) {
        nodes = syntax.integer("--nodes N", "number of nodes in a new playground (default 3)");
        basePort = syntax.text("--base-port PORT", """
                port of node n1 in a new playground (default 7001). The other nodes use the next
                ports. 'auto' picks free ports
                """);
        detach = syntax.flag("--detach", """
                return when the cluster is ready, and leave it running
                """);
    }

    /** Replaces the global option {@code --tls DIR} with a flag. */
    void adapt(CommandSpec spec) {
        redefined.redefineIn(spec);
    }

    void up(Globals globals, DirectoryOption directory) {
        checkNodes(nodes.get() == null ? DEFAULT_NODES : nodes.get());
        Optional<NodeLauncher> launcher = Playground.up(
                directory.path(),
                plan(directory.path()),
                directory.settings(),
                tls.isSet(),
                directory.login());
        if (launcher.isEmpty()) {
            globals.output()
                    .print("unchanged", new PlaygroundDocument(directory.open(), null)::json);
            globals.say("The cluster is already running");
            return;
        }
        globals.invocation().changed();
        if (detach.isSet()) {
            launcher.get().detach();
        }
        globals.output().print(ready(globals, directory, detach.isSet()));
        if (!detach.isSet()) {

            launcher.get().awaitDown();
        }
    }

    /** Returns the report for a cluster that has just started. */
    static ReadyDocument ready(Globals globals, DirectoryOption directory, boolean detached) {
        Playground playground = directory.open();
        String status = isReachedByDefault(globals, playground)
                ? "raftctl status"
                : "raftctl -e " + playground.nodes().getFirst().address() + " status";
        String certificate = tlsOption(globals, playground);
        if (certificate != null) {
            status += " --tls " + ShellWord.of(certificate);
        }
        return new ReadyDocument(
                new PlaygroundDocument(playground, null),
                detached ? status : status + " (in another terminal)",
                detached ? directory.command("down") : "Ctrl-C",
                globals.format() == OutputFormat.WIDE);
    }

    /** Returns whether a raftctl command without {@code -e} contacts only this playground. */
    private static boolean isReachedByDefault(Globals globals, Playground playground) {
        try {
            return !globals.connection().hasEndpoints()
                    && globals.connection().contexts().typedWords().isEmpty()
                    && Endpoint.parseList(playground.endpoints())
                            .containsAll(globals.connection().endpoints());
        } catch (Failure | IllegalArgumentException invalidEndpoints) {
            return false;
        }
    }

    /**
     * Returns the requested node count and ports. If the directory already holds a cluster, omitted
     * options default to that cluster's values.
     */
    private RequestedLayout plan(Path dir) {
        boolean exists = Playground.exists(dir);
        int count = exists ? Playground.in(dir).nodes().size() : DEFAULT_NODES;
        String port = exists ? "auto" : DEFAULT_PORT;
        return plan(
                nodes.get() == null ? count : nodes.get(),
                basePort.get() == null ? port : basePort.get());
    }

    static RequestedLayout plan(int nodes, String basePort) {
        checkNodes(nodes);
        return new RequestedLayout(nodes, port(nodes, basePort));
    }

    private static void checkNodes(int nodes) {
        if (nodes < 1 || nodes > RequestedLayout.MAX_NODES) {
            throw Failure.usage("--nodes " + nodes + " is not between 1 and "
                            + RequestedLayout.MAX_NODES)
                    .withNext("--nodes " + DEFAULT_NODES);
        }
    }

    private static @Nullable Integer port(int nodes, String basePort) {
        if (basePort.strip().equalsIgnoreCase("auto")) {
            return null;
        }
        int highest = MAX_PORT - nodes + 1;
        try {
            long port = Quantities.integer(basePort);
            if (port >= 1 && port <= highest) {
                return (int) port;
            }
        } catch (IllegalArgumentException e) {
            throw Failure.usage("--base-port '" + basePort + "' is not a valid port")
                    .withNext(PORT_ADVICE);
        }
        throw Failure.usage("--base-port " + basePort + " is not between 1 and " + highest)
                .withNext(PORT_ADVICE);
    }

    /**
     * Returns the value of --tls that a client of the playground needs, or null if the client can
     * omit that option.
     */
    static @Nullable String tlsOption(Globals globals, Playground playground) {
        Path admin = playground.tlsDirectory(CaDirectory.ADMIN);
        if (admin != null) {
            return admin.toString();
        }
        return globals.connection().tls().files() == null ? null : TlsOptions.OFF;
    }
}
