package io.raftctl.lab.playground;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;

/** {@code raftctl playground destroy} stops a local cluster and deletes its data. */
final class PlaygroundDestroyCommand extends Verb {
    private final DirectoryOption directory;

    PlaygroundDestroyCommand(DirectoryOption directory) {
        super(Effect.CHANGES_LOCAL, """
                Stop the nodes and delete their data
                Asks for confirmation. Deletes only the playground's own files, and then its
                directory.
                $ raftctl playground destroy --yes
                """);
        this.directory = directory;
    }

    @Override
    protected void run() {
        boolean exists = Playground.exists(directory.path());
        if (exists) {
            globals()
                    .confirmation()
                    .ask("Destroy the playground in " + directory.path()
                            + "? All its data will be lost.");
            directory.open().destroy();
        }
        directory.print(
                exists,
                "Deleted the playground in " + directory.path(),
                "No playground in " + directory.path());
    }
}
