package io.raftctl.playground;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;

import java.util.concurrent.Callable;

/** {@code raftctl playground destroy} stops a local cluster and deletes its data. */
final class PlaygroundDestroyCommand extends Verb implements Callable<Integer> {
    private final DirectoryOption directory;

    PlaygroundDestroyCommand(DirectoryOption directory) {
        this.directory = directory;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Stops the nodes, and deletes the directory with all their data.",
                "Asks before, and touches only a directory that a playground made.");
        syntax.examples("raftctl playground destroy --yes");
    }

    @Override
    public Integer call() {
        boolean exists = Playground.exists(directory.path());
        if (exists) {
            globals().confirm("destroy " + directory.path());
            directory.open().destroy();
        }
        directory.print(exists, "destroyed");
        return 0;
    }
}
