package io.raftctl.playground;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import java.util.concurrent.Callable;

/** {@code raftctl playground resume}. */
final class PlaygroundResumeCommand implements Verb, Callable<Integer> {
    private final DirectoryOption directory;

    private String id = "";

    PlaygroundResumeCommand(DirectoryOption directory) {
        this.directory = directory;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Lets a paused node go on, with SIGCONT.");
        syntax.parameter("ID").about("the node").takes(String.class, value -> id = value);
        syntax.examples("raftctl playground resume n1");
    }

    @Override
    public Integer call() {
        Playground playground = directory.open();
        directory.print(playground.pause(playground.node(id), false), id + " resumed");
        return 0;
    }
}
