package io.raftctl.playground;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import io.raftctl.playground.PlaygroundNodeCommand.NodeAction;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * {@code raftctl playground} groups the commands that run a cluster on this machine. Without a
 * subcommand, it acts as {@code playground up}.
 */
public final class PlaygroundCommand implements Verb, VerbGroup, Callable<Integer> {
    private final Globals globals;

    private final DirectoryOption directory;

    private final UpOptions options = new UpOptions();

    public PlaygroundCommand(Globals globals) {
        this.globals = globals;
        this.directory = new DirectoryOption(globals);
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Runs a cluster of raftd processes on this machine. Without a verb: up.");
        directory.describe(syntax);
        options.describe(syntax);
        syntax.examples(
                "raftctl playground                     until Ctrl-C",
                "raftctl playground --detach",
                "raftctl playground kill n1",
                "raftctl playground start n1",
                "raftctl playground partition n1,n2 n3",
                "raftctl playground heal",
                "raftctl playground destroy --yes");
    }

    @Override
    public List<String> names() {
        return List.of(
                "up",
                "down",
                "status",
                "env",
                "kill",
                "start",
                "pause",
                "resume",
                "partition",
                "slow",
                "heal",
                "destroy");
    }

    @Override
    public Verb create(String name) {
        return switch (name) {
            case "up" -> new PlaygroundUpCommand(globals, directory);
            case "down" -> new PlaygroundDownCommand(directory);
            case "status" -> new PlaygroundStatusCommand(globals, directory);
            case "env" -> new PlaygroundEnvCommand(globals, directory);
            case "kill" -> new PlaygroundNodeCommand(directory, NodeAction.KILL);
            case "start" -> new PlaygroundNodeCommand(directory, NodeAction.START);
            case "pause" -> new PlaygroundNodeCommand(directory, NodeAction.PAUSE);
            case "resume" -> new PlaygroundNodeCommand(directory, NodeAction.RESUME);
            case "partition" -> new PlaygroundPartitionCommand(globals, directory);
            case "slow" -> new PlaygroundSlowCommand(directory);
            case "heal" -> new PlaygroundHealCommand(directory);
            case "destroy" -> new PlaygroundDestroyCommand(globals, directory);
            default -> throw new IllegalArgumentException(name);
        };
    }

    /**
     * Returns the path of the script that starts raftd. raftctl's own start script passes this path
     * as a system property. Fails if the property is not set.
     */
    public static Path daemon() {
        String daemon = System.getProperty("raftctl.daemon");
        if (daemon == null) {
            throw Failure.usage("start raftctl by its launcher, raftctl/bin/raftctl");
        }
        return Path.of(daemon);
    }

    /**
     * Validates the arguments and returns them as a layout. {@code basePort} is a number or "auto".
     */
    public static RequestedLayout plan(int nodes, String basePort) {
        return UpOptions.plan(nodes, basePort);
    }

    @Override
    public Integer call() {
        return options.up(globals, directory);
    }
}
