package io.raftctl.lab.playground;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;

import java.util.List;

/** {@code raftctl playground partition} simulates a network partition in a local cluster. */
final class PlaygroundPartitionCommand extends Verb {
    private final DirectoryOption directory;

    private final Value<List<String>> words = syntax.text(
                    "GROUP", "nodes that can still reach each other, such as n1,n2")
            .oneOrMore();

    PlaygroundPartitionCommand(DirectoryOption directory) {
        super(Effect.CHANGES_LOCAL, """
                Cut nodes off from each other
                Each argument is a group of nodes. The remaining nodes form one more group. A node
                reaches only its own group, but clients reach all nodes.
                The new partition replaces any earlier one. Restarting a node clears its partition
                settings, and also any delay that was added with 'playground slow'.
                $ raftctl playground partition n1
                $ raftctl playground partition n1,n2 n3,n4,n5
                $ raftctl playground heal
                """);
        this.directory = directory;
    }

    @Override
    protected void run() {
        PartitionGroups groups = PartitionGroups.parse(words.get(), directory.open());
        try (FaultInjector injector = directory.injector()) {
            directory.print(
                    injector.put(groups::partition),
                    "The network is partitioned: " + groups,
                    "This partition already exists");
            for (String id : injector.stopped()) {
                globals().say(id + " is stopped, and will not apply the partition when it starts");
            }
        }
    }
}
