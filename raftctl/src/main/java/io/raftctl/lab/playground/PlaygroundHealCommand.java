package io.raftctl.lab.playground;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.Faults;

/** {@code raftctl playground heal} removes all injected faults from a local cluster. */
final class PlaygroundHealCommand extends Verb {
    private final DirectoryOption directory;

    PlaygroundHealCommand(DirectoryOption directory) {
        super(Effect.ADJUSTS_LOCAL, """
                Remove all injected faults
                Removes partitions, network delays and disk delays. Does not start or resume nodes.
                $ raftctl playground heal
                """);
        this.directory = directory;
    }

    @Override
    protected void run() {
        try (FaultInjector injector = directory.injector()) {
            directory.print(
                    injector.put((node, now) -> Faults.getDefaultInstance()),
                    "Removed all injected faults",
                    "There are no injected faults to remove");
        }
    }
}
