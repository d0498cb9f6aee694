package io.raftctl.lab.drill;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Interrupts;
import io.raftctl.cli.Option;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.lab.playground.NodeLauncher;
import io.raftctl.lab.playground.Playground;
import io.raftctl.lab.playground.PlaygroundCommand;
import io.raftctl.lab.playground.RequestedLayout;
import io.raftd.protocol.ErrorCode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * {@code raftctl drill NAME} starts a local cluster and runs one failure drill on it. The cluster
 * is destroyed afterwards unless {@code --keep} is given.
 */
final class DrillRunCommand extends Verb {
    private static final Duration UP_TIMEOUT = Duration.ofMinutes(2);

    private final Drill drill;

    private final Value<String> basePort = syntax.text("--base-port PORT", """
            port of node n1. The other nodes use the next ports. The default is 'auto', which picks
            free ports
            """).orElse("auto");
    private final Option<Path> dir = syntax.path("--dir DIR", """
            new or empty directory for the cluster (default: a temporary one)
            """);
    private final Flag keep = syntax.flag("--keep", "leave the cluster running as a playground");

    DrillRunCommand(Drill drill) {
        super(Effect.CHANGES_LOCAL, """
                %s
                %s
                Runs on a temporary cluster. Each step prints an action, a claim about the result,
                and the evidence. The last step checks that no acknowledged write is lost. If a
                claim turns out to be false, the drill stops with exit code 1.
                $ raftctl drill %s
                $ raftctl drill %s --keep --dir /tmp/drill
                $ raftctl drill %s -o jsonl
                """.formatted(
                        drill.about(), drill.details(), drill.name(), drill.name(), drill.name()));
        this.drill = drill;
    }

    @Override
    protected void run() {
        Path given = dir.get() == null ? null : requireUnused(dir.get());
        DrillSetup setup = drill.setup();
        RequestedLayout plan = PlaygroundCommand.plan(setup.nodes(), basePort.get());
        NodeLauncher.Settings settings = new NodeLauncher.Settings(
                PlaygroundCommand.daemon(),
                globals().timeout(UP_TIMEOUT),
                false,
                globals()::say,
                setup.options(),
                setup.joiningNodes());
        boolean existed = given != null && Files.exists(given);
        Path clusterDir =
                given == null ? Playground.temporaryDirectory(null, "raftctl-drill") : given;
        // A signal interrupts this thread instead of ending the process, so the cleanup still runs.
        Interrupts interrupts = Interrupts.ofThisThread();
        try (interrupts) {
            NodeLauncher launcher = Playground.up(clusterDir, plan, settings).orElseThrow();
            run(Playground.in(clusterDir), launcher, settings);
        } finally {
            cleanUp(clusterDir, existed);
        }
    }

    private void run(Playground playground, NodeLauncher launcher, NodeLauncher.Settings settings) {
        try (PlaygroundCluster cluster = new PlaygroundCluster(playground, settings)) {
            new DrillSession(drill, globals().output()).run(cluster);
            globals().say("The drill passed");
        } finally {
            launcher.detach();
        }
    }

    private void cleanUp(Path clusterDir, boolean existed) {
        if (keep.isSet() && Playground.exists(clusterDir)) {
            globals().invocation().changed();
            globals().say("The cluster remains in " + clusterDir);
            globals().say("  next: " + Playground.command(clusterDir, "status"));
            globals().say("  to delete it: " + Playground.command(clusterDir, "destroy"));
        } else {
            Playground.discard(clusterDir, existed);
        }
    }

    private static Path requireUnused(Path directory) {
        Path clusterDir = directory.toAbsolutePath().normalize();
        if (Playground.exists(clusterDir)) {
            throw new Failure(ErrorCode.REFUSED, clusterDir + " already holds a playground")
                    .withNext(
                            "choose another --dir",
                            "or delete the playground: "
                                    + Playground.command(clusterDir, "destroy"));
        }
        return clusterDir;
    }
}
