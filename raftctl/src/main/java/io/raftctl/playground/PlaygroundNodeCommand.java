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
        KILL("killed", "Kills a node as a crash would, with SIGKILL."),
        START("started", "Starts a node again, and returns when it is ready."),
        PAUSE("paused", "Stops a node's clock, with SIGSTOP: it neither hears nor says anything."),
        RESUME("resumed", "Lets a paused node go on, with SIGCONT.");

        private final String pastTense;
        private final String about;

        NodeAction(String pastTense, String about) {
            this.pastTense = pastTense;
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
        syntax.about(action.about);
        syntax.parameter("ID").about("the node").takes(String.class, value -> id = value);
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
        directory.print(changed, id + " " + action.pastTense);
        return 0;
    }
}
