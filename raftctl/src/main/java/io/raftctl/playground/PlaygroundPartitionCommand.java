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
                "Cuts groups of nodes off from each other; clients still reach them all.",
                "Nodes that are not named are a group together. In place of a partition that "
                        + "there was. A node that starts again has no faults.");
        syntax.parameters("ID,...", 1)
                .about("a group")
                .takesAll(String.class, values -> words = values);
        syntax.examples(
                "raftctl playground partition n1              n1 from all others",
                "raftctl playground partition n1,n2 n3,n4,n5",
                "raftctl playground heal");
    }

    @Override
    public Integer call() {
        PartitionGroups groups = PartitionGroups.parse(words, directory.open());
        try (FaultInjector injector = directory.injector()) {
            directory.print(injector.put(groups::partition), "partitioned: " + groups);
            for (String id : injector.stopped()) {
                globals().say(id + " is stopped, and starts without faults");
            }
        }
        return 0;
    }
}
