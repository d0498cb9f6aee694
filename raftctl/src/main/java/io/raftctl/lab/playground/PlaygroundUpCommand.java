package io.raftctl.lab.playground;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;

import picocli.CommandLine.Model.CommandSpec;

/** {@code raftctl playground up} starts a local cluster, creating it if necessary. */
final class PlaygroundUpCommand extends Verb {
    private final DirectoryOption directory;

    private final UpOptions options = new UpOptions(syntax);

    PlaygroundUpCommand(DirectoryOption directory) {
        super(Effect.ADJUSTS_LOCAL, """
                Start a cluster
                Runs until Ctrl-C. With --detach, returns when the cluster is ready. The nodes keep
                their data when they stop. --timeout limits how long to wait for the nodes to start.
                By default, raftctl gives up when the nodes have made no progress for 60s.
                Prints 'unchanged' if the cluster is already running. The exit code is 6 if a port
                is in use, or if --nodes or --base-port does not match the existing playground.
                $ raftctl playground up
                $ raftctl playground up --nodes 5 --base-port auto --dir /tmp/five --detach
                $ eval "$(raftctl playground env --dir /tmp/five)"
                """);

        this.directory = directory;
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
