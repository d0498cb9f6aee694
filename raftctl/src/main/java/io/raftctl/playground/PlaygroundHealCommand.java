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
        syntax.about("Takes all faults away: partitions, slow links and slow disks.");
        syntax.examples("raftctl playground heal");
    }

    @Override
    public Integer call() {
        try (FaultInjector injector = directory.injector()) {
            directory.print(injector.put((node, now) -> Faults.getDefaultInstance()), "healed");
        }
        return 0;
    }
}
