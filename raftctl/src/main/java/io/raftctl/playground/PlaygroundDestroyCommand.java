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
                "Stop the nodes and delete their data",
                "Asks for confirmation. Deletes only the playground's own files, and then its"
                        + " directory.");
        syntax.examples("raftctl playground destroy --yes");
    }

    @Override
    public Integer call() {
        boolean exists = Playground.exists(directory.path());
        if (exists) {
            globals()
                    .confirmation()
                    .ask("Destroy the playground in " + directory.path()
                            + "? All its data is lost.");
            directory.open().destroy();
        }
        directory.print(
                exists,
                "Deleted the playground in " + directory.path(),
                "No playground in " + directory.path());
        return 0;
    }
}
