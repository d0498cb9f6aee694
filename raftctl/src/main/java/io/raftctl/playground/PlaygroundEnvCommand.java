package io.raftctl.playground;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import java.util.concurrent.Callable;

/** {@code raftctl playground env} prints a shell command that points raftctl at a local cluster. */
final class PlaygroundEnvCommand extends Verb implements Callable<Integer> {
    private final DirectoryOption directory;

    PlaygroundEnvCommand(DirectoryOption directory) {
        this.directory = directory;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Print the endpoints for your shell",
                "Prints a command that sets RAFTCTL_ENDPOINTS to the playground's nodes.");
        syntax.examples("raftctl playground env", "eval \"$(raftctl playground env)\"");
    }

    @Override
    public Integer call() {
        String endpoints = directory.open().endpoints();
        globals()
                .output()
                .print(
                        "export RAFTCTL_ENDPOINTS=" + endpoints,
                        json -> json.put("endpoints", endpoints));
        return 0;
    }
}
