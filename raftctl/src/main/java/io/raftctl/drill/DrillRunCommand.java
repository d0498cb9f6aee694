package io.raftctl.drill;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Interrupts;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.playground.NodeLauncher;
import io.raftctl.playground.Playground;
import io.raftctl.playground.PlaygroundCommand;
import io.raftctl.playground.RequestedLayout;
import io.raftd.protocol.ErrorCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl drill NAME} starts a local cluster and runs one failure drill on it. The cluster
 * is destroyed afterwards unless {@code --keep} is given.
 */
final class DrillRunCommand extends Verb implements Callable<Integer> {
    private static final Duration UP_TIMEOUT = Duration.ofMinutes(2);

    private final Drill drill;

    private String basePort = "auto";
    private @Nullable Path dir;
    private boolean keep;

    DrillRunCommand(Drill drill) {
        this.drill = drill;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                drill.about(),
                drill.details(),
                "Runs on a temporary cluster. Each step prints an action, a claim about the"
                        + " result, and the evidence. The last step checks that no acknowledged"
                        + " write is lost. The drill stops with exit code 1 at the first"
                        + " false claim.");
        syntax.option("--base-port")
                .label("PORT")
                .about("port of node n1. The other nodes use the next ports. The default is"
                        + " 'auto', which picks free ports")
                .takes(String.class, value -> basePort = value);
        syntax.option("--dir")
                .label("DIR")
                .about("new or empty directory for the cluster (default: a temporary one)")
                .takes(Path.class, value -> dir = value);
        syntax.option("--keep")
                .about("leave the cluster running as a playground")
                .flag(on -> keep = on);
        syntax.examples(
                "raftctl drill " + drill.name(),
                "raftctl drill " + drill.name() + " --keep --dir /tmp/drill",
                "raftctl drill " + drill.name() + " -o jsonl");
    }

    @Override
    public Integer call() {
        Path given = dir == null ? null : requireUnused(dir);
        DrillSetup setup = drill.setup();
        RequestedLayout plan = PlaygroundCommand.plan(setup.nodes(), basePort);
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
        return 0;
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
        if (keep && Playground.exists(clusterDir)) {
            globals().invocation().changed();
            globals().say("The cluster stays in " + clusterDir);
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
                            "or delete its data: " + Playground.command(clusterDir, "destroy"));
        }
        return clusterDir;
    }
}
