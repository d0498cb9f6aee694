package io.raftctl.playground;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.text.Phrases;
import io.raftd.text.TypedText;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * Implements {@code raftctl playground kill}, {@code start}, {@code pause} and {@code resume}. Each
 * acts on the processes of some nodes in a local cluster.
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
    private List<String> names = List.of();

    PlaygroundNodeCommand(DirectoryOption directory, NodeAction action) {
        this.directory = directory;
        this.action = action;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about(action.summary, action.about);
        syntax.parameters("ID", 1)
                .about("ids or addresses of the nodes")
                .takesAll(String.class, words -> names = words);
        String command = "raftctl playground " + action.name().toLowerCase(Locale.ROOT);
        syntax.examples(command + " n1", command + " n1 n2");
    }

    @Override
    public Integer call() {
        Playground playground = directory.open();
        List<LocalNode> nodes = names.stream()
                .flatMap(word -> TypedText.items(word).stream())
                .map(playground::node)
                .distinct()
                .toList();
        for (LocalNode node : nodes) {
            check(playground, node);
        }
        List<String> changed = new ArrayList<>();
        for (LocalNode node : nodes) {
            if (apply(playground, node)) {
                globals().invocation().changed();
                changed.add(node.id());
            } else {
                globals().say(node.id() + whyUnchanged(node));
            }
        }
        directory.print(
                !changed.isEmpty(),
                Phrases.and(changed) + (changed.size() == 1 ? " is " : " are ") + action.result
                        + " now");
        return 0;
    }

    /** Fails if the action would be refused, so that it is applied to all nodes or to none. */
    private void check(Playground playground, LocalNode node) {
        if (action == NodeAction.PAUSE || action == NodeAction.RESUME) {
            playground.requirePid(node);
        } else if (action == NodeAction.START && node.state() == LocalNode.State.STOPPED) {
            RequestedLayout.checkFree(node.port());
        }
    }

    private boolean apply(Playground playground, LocalNode node) {
        return switch (action) {
            case KILL -> playground.kill(node);
            case START -> playground.start(node, directory.settings());
            case PAUSE -> playground.pause(node, true);
            case RESUME -> playground.pause(node, false);
        };
    }

    private String whyUnchanged(LocalNode node) {
        return action == NodeAction.START && node.state() == LocalNode.State.PAUSED
                ? " is paused; to continue it: " + directory.command("resume " + node.id())
                : " is already " + action.result;
    }
}
