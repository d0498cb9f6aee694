package io.raftctl.playground;

import io.raftctl.cli.ParserSettings;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;

/** {@code raftctl playground up} starts a local cluster, creating it if necessary. */
final class PlaygroundUpCommand extends Verb implements Callable<Integer>, ParserSettings {
    private final DirectoryOption directory;

    private final UpOptions options;

    PlaygroundUpCommand(DirectoryOption directory, UpOptions options) {
        this.options = options;
        this.directory = directory;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Start a cluster",
                "Runs until Ctrl-C. With --detach, returns when the cluster is ready."
                        + " The nodes keep their data when they stop. --timeout limits how long"
                        + " the start may take (default: 60s without progress).",
                "Prints 'unchanged' if the cluster is already running. The exit code is 6 if a"
                        + " port is in use, or if --nodes or --base-port does not match the"
                        + " existing playground.");
        options.describe(syntax);
        syntax.examples(
                "raftctl playground up",
                "raftctl playground up --nodes 5 --base-port auto --dir /tmp/five --detach",
                "eval \"$(raftctl playground env --dir /tmp/five)\"");
    }

    @Override
    public Integer call() {
        return options.up(globals(), directory);
    }

    @Override
    public void adapt(CommandSpec spec) {
        options.adapt(spec);
    }
}
