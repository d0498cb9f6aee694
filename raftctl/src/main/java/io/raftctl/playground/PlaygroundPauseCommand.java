package io.raftctl.playground;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import java.util.concurrent.Callable;

/** {@code raftctl playground pause}. */
final class PlaygroundPauseCommand implements Verb, Callable<Integer> {
    private final DirectoryOption directory;

    private String id = "";

    PlaygroundPauseCommand(DirectoryOption directory) {
        this.directory = directory;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Stops a node's clock, with SIGSTOP: it neither hears nor says anything.");
        syntax.parameter("ID").about("the node").takes(String.class, value -> id = value);
        syntax.examples("raftctl playground pause n1");
    }

    @Override
    public Integer call() {
        Playground playground = directory.open();
        directory.print(playground.pause(playground.node(id), true), id + " paused");
        return 0;
    }
}
