package io.raftctl.playground;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;

import java.util.List;
import java.util.concurrent.Callable;

/** {@code raftctl playground partition} simulates a network partition in a local cluster. */
final class PlaygroundPartitionCommand extends Verb implements Callable<Integer> {
    private final DirectoryOption directory;

    private List<String> words = List.of();

    PlaygroundPartitionCommand(DirectoryOption directory) {
        this.directory = directory;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Cut nodes off from each other",
                "Each argument is a group of nodes. The remaining nodes form one more group. A"
                        + " node reaches only its own group, but clients reach all nodes.",
                "The new partition replaces any earlier one. A node that restarts"
                        + " forgets the partition, and also any delay from playground slow.");
        syntax.parameters("GROUP", 1)
                .about("nodes that can still reach each other, such as n1,n2")
                .takesAll(String.class, values -> words = values);
        syntax.examples(
                "raftctl playground partition n1",
                "raftctl playground partition n1,n2 n3,n4,n5",
                "raftctl playground heal");
    }

    @Override
    public Integer call() {
        PartitionGroups groups = PartitionGroups.parse(words, directory.open());
        try (FaultInjector injector = directory.injector()) {
            directory.print(
                    injector.put(groups::partition),
                    "The network is partitioned: " + groups,
                    "This partition already exists");
            for (String id : injector.stopped()) {
                globals().say(id + " is stopped and will start without faults");
            }
        }
        return 0;
    }
}
