package io.raftctl.playground;

import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import java.util.concurrent.Callable;

/** {@code raftctl playground env} prints a shell command that points raftctl at a local cluster. */
final class PlaygroundEnvCommand implements Verb, Callable<Integer> {
    private final Globals globals;
    private final DirectoryOption directory;

    PlaygroundEnvCommand(Globals globals, DirectoryOption directory) {
        this.globals = globals;
        this.directory = directory;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Prints what lets a shell's raftctl talk to the playground.");
        syntax.examples("raftctl playground env", "eval \"$(raftctl playground env)\"");
    }

    @Override
    public Integer call() {
        String endpoints = directory.open().endpoints();
        globals.output()
                .print(
                        "export RAFTCTL_ENDPOINTS=" + endpoints,
                        json -> json.put("endpoints", endpoints));
        return 0;
    }
}
