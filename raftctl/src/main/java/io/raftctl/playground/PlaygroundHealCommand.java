package io.raftctl.playground;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.Faults;

import java.util.concurrent.Callable;

/** {@code raftctl playground heal} removes all injected faults from a local cluster. */
final class PlaygroundHealCommand extends Verb implements Callable<Integer> {
    private final DirectoryOption directory;

    PlaygroundHealCommand(DirectoryOption directory) {
        this.directory = directory;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Remove all injected faults",
                "Removes partitions, network delays and disk delays. Does not start or"
                        + " resume nodes.");
        syntax.examples("raftctl playground heal");
    }

    @Override
    public Integer call() {
        try (FaultInjector injector = directory.injector()) {
            directory.print(
                    injector.put((node, now) -> Faults.getDefaultInstance()),
                    "Removed all injected faults",
                    "No faults are injected");
        }
        return 0;
    }
}
