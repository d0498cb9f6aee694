package io.raftctl.playground;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import java.util.concurrent.Callable;

/** {@code raftctl playground kill}. */
final class PlaygroundKillCommand implements Verb, Callable<Integer> {
    private final DirectoryOption directory;

    private String id = "";

    PlaygroundKillCommand(DirectoryOption directory) {
        this.directory = directory;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Kills a node as a crash would, with SIGKILL.");
        syntax.parameter("ID").about("the node").takes(String.class, value -> id = value);
        syntax.examples("raftctl playground kill n1");
    }

    @Override
    public Integer call() {
        Playground playground = directory.open();
        directory.print(playground.kill(playground.node(id)), id + " killed");
        return 0;
    }
}
