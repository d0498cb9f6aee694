package io.raftctl.playground;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;

import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * Implements {@code raftctl playground kill}, {@code start}, {@code pause} and {@code resume}. Each
 * acts on the process of one node in a local cluster.
 */
final class PlaygroundNodeCommand extends Verb implements Callable<Integer> {
    enum NodeAction {
        KILL("stopped", "Kill a node (SIGKILL)", "Simulates a crash. The node keeps its data."),
        START("running", "Start a node again", "Returns when the node is ready."),
        PAUSE(
                "paused",
                "Freeze a node (SIGSTOP)",
                "The node keeps its connections open but does not answer."),
        RESUME("running", "Continue a frozen node (SIGCONT)", "Undoes playground pause.");

        private final String result;
        private final String summary;
        private final String about;

        NodeAction(String result, String summary, String about) {
            this.result = result;
            this.summary = summary;
            this.about = about;
        }
    }

    private final DirectoryOption directory;
    private final NodeAction action;
    private String id = "";

    PlaygroundNodeCommand(DirectoryOption directory, NodeAction action) {
        this.directory = directory;
        this.action = action;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about(action.summary, action.about);
        syntax.parameter("ID")
                .about("id or address of the node")
                .takes(String.class, value -> id = value);
        syntax.examples("raftctl playground " + action.name().toLowerCase(Locale.ROOT) + " n1");
    }

    @Override
    public Integer call() {
        Playground playground = directory.open();
        LocalNode node = playground.node(id);
        boolean changed = switch (action) {
            case KILL -> playground.kill(node);
            case START -> playground.start(node, directory.settings());
            case PAUSE -> playground.pause(node, true);
            case RESUME -> playground.pause(node, false);
        };
        String reason = action == NodeAction.START && node.state() == LocalNode.State.PAUSED
                ? " is paused; to continue it: " + directory.command("resume " + node.id())
                : " is already " + action.result;
        directory.print(changed, node.id() + " is " + action.result + " now", node.id() + reason);
        return 0;
    }
}
