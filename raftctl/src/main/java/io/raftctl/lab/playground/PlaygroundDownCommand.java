package io.raftctl.lab.playground;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.text.Phrases;

import java.util.List;

/** {@code raftctl playground down} stops nodes of a local cluster and keeps their data. */
final class PlaygroundDownCommand extends Verb {
    private final DirectoryOption directory;

    private final Value<List<String>> ids =
            syntax.text("ID", "nodes to stop (default: all)").repeatable();

    PlaygroundDownCommand(DirectoryOption directory) {
        super(Effect.CHANGES_LOCAL, """
                Stop the nodes and keep their data
                Stops one node at a time with SIGTERM. To start the nodes again, run 'playground
                up'.
                $ raftctl playground down
                $ raftctl playground down n3
                """);
        this.directory = directory;
    }

    @Override
    protected void run() {
        if (!Playground.exists(directory.path())) {
            directory.print(false, "", "No playground in " + directory.path());
            globals().say("  next: specify the playground's directory with --dir");
            return;
        }
        Playground playground = directory.open();
        List<LocalNode> nodes = ids.get().isEmpty()
                ? playground.nodes()
                : ids.get().stream().map(playground::node).distinct().toList();
        String subject = Phrases.and(nodes.stream().map(LocalNode::id).toList())
                + (nodes.size() == 1 ? " is" : " are");
        directory.print(
                playground.down(nodes),
                subject + " stopped; the data is kept",
                subject + " already stopped");
    }
}
