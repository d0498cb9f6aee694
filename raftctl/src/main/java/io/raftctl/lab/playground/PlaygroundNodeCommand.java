package io.raftctl.lab.playground;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.text.Phrases;
import io.raftd.text.TypedText;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Implements {@code raftctl playground kill}, {@code start}, {@code pause} and {@code resume}. Each
 * acts on the processes of some nodes in a local cluster.
 */
final class PlaygroundNodeCommand extends Verb {
    enum NodeAction {
        KILL(
                Effect.CHANGES_LOCAL,
                "stopped",
                "Kill a node (SIGKILL)",
                "Simulates a crash. The node keeps its data."),
        START(
                Effect.ADJUSTS_LOCAL,
                "running",
                "Start a node again",
                "Returns when the node is ready."),
        PAUSE(
                Effect.CHANGES_LOCAL,
                "paused",
                "Freeze a node (SIGSTOP)",
                "The node keeps its connections open but does not answer."),
        RESUME(
                Effect.ADJUSTS_LOCAL,
                "running",
                "Resume a frozen node (SIGCONT)",
                "Undoes playground pause.");

        private final Effect effect;
        private final String result;
        private final String summary;
        private final String about;

        NodeAction(Effect effect, String result, String summary, String about) {
            this.effect = effect;
            this.result = result;
            this.summary = summary;
            this.about = about;
        }
    }

    private final DirectoryOption directory;
    private final NodeAction action;
    private final Value<List<String>> names =
            syntax.text("ID", "ids or addresses of the nodes").oneOrMore();

    PlaygroundNodeCommand(DirectoryOption directory, NodeAction action) {
        String command = "raftctl playground " + action.name().toLowerCase(Locale.ROOT);
        super(action.effect, """
                %s
                %s
                $ %s n1
                $ %s n1 n2
                """.formatted(action.summary, action.about, command, command));
        this.directory = directory;
        this.action = action;
    }

    @Override
    protected void run() {
        Playground playground = directory.open();
        List<LocalNode> nodes = names.get().stream()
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
                ? " is paused; to resume it: " + directory.command("resume " + node.id())
                : " is already " + action.result;
    }
}
