package io.raftctl.drill;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Interrupts;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.playground.NodeLauncher;
import io.raftctl.playground.Playground;
import io.raftctl.playground.PlaygroundCommand;
import io.raftctl.playground.RequestedLayout;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;
import java.io.IOException;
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
                "Rehearses: " + drill.about() + ".",
                "A step says what is done, what is claimed to come of it, and what was"
                        + " seen. Exit code 1 at the first claim that is false.");
        syntax.option("--base-port")
                .label("PORT")
                .about("of the first node, the others following (default auto: free ones)")
                .takes(String.class, value -> basePort = value);
        syntax.option("--dir")
                .label("DIR")
                .about("where the cluster lives (default: a directory of its own)")
                .takes(Path.class, value -> dir = value);
        syntax.option("--keep")
                .about("leave the cluster running, as a playground")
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
                globals()::say,
                setup.options(),
                setup.joiningNodes());
        Path clusterDir = given == null ? temporary() : given;
        try {
            NodeLauncher launcher = Playground.up(clusterDir, plan, settings).orElseThrow();
            run(Playground.in(clusterDir), launcher, settings);
        } finally {
            cleanUp(clusterDir);
        }
        return 0;
    }

    /**
     * Runs the drill. A signal interrupts this thread instead of ending the process, so the cleanup
     * still runs.
     */
    private void run(Playground playground, NodeLauncher launcher, NodeLauncher.Settings settings) {
        Interrupts interrupts = Interrupts.ofThisThread();
        try (PlaygroundCluster cluster = new PlaygroundCluster(playground, settings)) {
            new DrillSession(drill, globals().output()).run(cluster);
            globals().say("every claim holds");
        } finally {
            interrupts.close();
            launcher.detach();
        }
    }

    private void cleanUp(Path clusterDir) {
        if (keep) {
            globals().say("kept: raftctl playground status --dir " + clusterDir);
        } else if (Playground.exists(clusterDir)) {
            Playground.in(clusterDir).destroy();
        } else {
            delete(clusterDir);
        }
    }

    /** Deletes the directory, which is empty because the cluster was never created. */
    private static void delete(Path clusterDir) {
        try {
            Files.deleteIfExists(clusterDir);
        } catch (IOException e) {
            throw new Failure(
                    ErrorCode.FAILED, "can't delete " + clusterDir + ": " + FileProblem.reason(e));
        }
    }

    private static Path temporary() {
        try {
            return Files.createTempDirectory("raftctl-drill");
        } catch (IOException e) {
            throw new Failure(
                    ErrorCode.FAILED,
                    "can't make a directory for the drill: " + FileProblem.reason(e));
        }
    }

    private static Path requireUnused(Path directory) {
        Path clusterDir = directory.toAbsolutePath().normalize();
        if (Playground.exists(clusterDir)) {
            throw new Failure(
                    ErrorCode.REFUSED,
                    clusterDir + " holds a playground; `raftctl playground destroy --dir "
                            + clusterDir + "`, or choose another --dir");
        }
        return clusterDir;
    }
}
