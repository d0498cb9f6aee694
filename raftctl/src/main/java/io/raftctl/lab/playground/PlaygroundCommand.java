package io.raftctl.lab.playground;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import io.raftctl.lab.playground.PlaygroundNodeCommand.NodeAction;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * {@code raftctl playground} groups the commands that run a cluster on this machine. Without a
 * subcommand, it acts as {@code playground up}.
 */
public final class PlaygroundCommand extends VerbGroup {
    private final DirectoryOption directory = new DirectoryOption(syntax, this::globals);
    private final UpOptions options = new UpOptions(syntax);

    public PlaygroundCommand() {
        super(Effect.ADJUSTS_LOCAL, """
                Run a test cluster on this machine
                Each node is a raftd process on 127.0.0.1. If you omit the subcommand, raftctl runs
                'playground up'.
                $ raftctl playground
                $ raftctl playground --detach
                $ raftctl playground kill n1
                $ raftctl playground start n1
                $ raftctl playground partition n1,n2 n3
                $ raftctl playground heal
                $ raftctl playground destroy --yes
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("up")) return new PlaygroundUpCommand(directory);
        if (name.is("down")) return new PlaygroundDownCommand(directory);
        if (name.is("status")) return new PlaygroundStatusCommand(directory);
        if (name.is("env")) return new PlaygroundEnvCommand(directory);
        if (name.is("kill")) return new PlaygroundNodeCommand(directory, NodeAction.KILL);
        if (name.is("start")) return new PlaygroundNodeCommand(directory, NodeAction.START);
        if (name.is("pause")) return new PlaygroundNodeCommand(directory, NodeAction.PAUSE);
        if (name.is("resume")) return new PlaygroundNodeCommand(directory, NodeAction.RESUME);
        if (name.is("partition")) return new PlaygroundPartitionCommand(directory);
        if (name.is("slow")) return new PlaygroundSlowCommand(directory);
        if (name.is("heal")) return new PlaygroundHealCommand(directory);
        if (name.is("destroy")) return new PlaygroundDestroyCommand(directory);
        return null;
    }

    /**
     * Returns the path of the script that starts raftd. The path comes from a system property,
     * which the raftctl launcher sets. Fails if the property is missing.
     */
    public static Path daemon() {
        String daemon = System.getProperty("raftctl.daemon");
        if (daemon == null) {
            throw Failure.usage(
                            "cannot find raftd, because raftctl was started without its launcher"
                                    + " script")
                    .withNext("run raftctl/bin/raftctl");
        }
        return Path.of(daemon);
    }

    /**
     * Validates the node count and the first port of a new cluster. {@code basePort} is a number or
     * "auto".
     */
    public static RequestedLayout plan(int nodes, String basePort) {
        return UpOptions.plan(nodes, basePort);
    }

    @Override
    protected void run() {
        options.up(globals(), directory);
    }

    @Override
    protected void adapt(CommandSpec spec) {
        options.adapt(spec);
    }
}
