package io.raftctl.playground;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.text.Phrases;

import java.util.List;
import java.util.concurrent.Callable;

/** {@code raftctl playground down} stops nodes of a local cluster and keeps their data. */
final class PlaygroundDownCommand extends Verb implements Callable<Integer> {
    private final DirectoryOption directory;

    private List<String> ids = List.of();

    PlaygroundDownCommand(DirectoryOption directory) {
        this.directory = directory;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Stop the nodes and keep their data",
                "Stops one node at a time with SIGTERM. To start the nodes again, run"
                        + " 'playground up'.");
        syntax.parameters("ID", 0)
                .about("nodes to stop (default: all)")
                .takesAll(String.class, values -> ids = values);
        syntax.examples("raftctl playground down", "raftctl playground down n3");
    }

    @Override
    public Integer call() {
        if (!Playground.exists(directory.path())) {
            directory.print(false, "", "No playground in " + directory.path());
            globals().say("  next: name its directory with --dir");
            return 0;
        }
        Playground playground = directory.open();
        List<LocalNode> nodes = ids.isEmpty()
                ? playground.nodes()
                : ids.stream().map(playground::node).distinct().toList();
        String subject = Phrases.and(nodes.stream().map(LocalNode::id).toList())
                + (nodes.size() == 1 ? " is" : " are");
        directory.print(
                playground.down(nodes),
                subject + " stopped; the data is kept",
                subject + " already stopped");
        return 0;
    }
}
