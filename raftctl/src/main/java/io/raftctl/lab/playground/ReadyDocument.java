package io.raftctl.lab.playground;

import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;

/**
 * Reports that a local cluster has started, and says how to use it and how to stop it.
 *
 * @param next the command that shows the cluster's status
 * @param stop the command or key that stops the cluster
 * @param wide whether to list the nodes too
 */
record ReadyDocument(PlaygroundDocument nodes, String next, String stop, boolean wide)
        implements Document {
    @Override
    public void text(TextPage page) {
        page.line("The cluster is ready").next(next).line("  to stop it: " + stop);
        if (wide) {
            nodes.text(page.line(""));
        }
    }

    @Override
    public void json(Json json) {
        nodes.json(json);
    }
}
