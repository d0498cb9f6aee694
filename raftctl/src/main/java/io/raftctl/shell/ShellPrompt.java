package io.raftctl.shell;

import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cluster.ClusterSummary;
import io.raftctl.cluster.view.ClusterView;
import io.raftd.text.TerminalText;

import org.jspecify.annotations.Nullable;

/** Builds the prompt of the interactive shell from the cluster's id, leader and health. */
final class ShellPrompt {
    private static final int SHORT_ID_LENGTH = 8;

    private ShellPrompt() {}

    /** Returns a prompt pattern for JLine. {@code view} is null before the first probe. */
    static String of(@Nullable ClusterView view, boolean color) {
        if (view == null) {
            return "raftctl> ";
        }
        ClusterSummary summary = ClusterSummary.of(view);
        String health = color ? summary.tone().of(summary.word()) : summary.word();
        if (!view.isAnswered()) {
            return health + "> ";
        }
        String cluster = view.clusterId() == null
                ? "not-formed"
                : view.clusterId().toString().substring(0, SHORT_ID_LENGTH);
        // Escape the leader's id. It comes from a node and is not trusted, and JLine treats % in a
        // prompt as a special character.
        String leader = view.leader() == null
                ? "no-leader"
                : TerminalText.escape(view.leader()).replace("%", "%%");
        return cluster + " " + leader + " " + health + "> ";
    }

    /**
     * Returns the start of the prompt, which is the name of the selected context (a cluster's saved
     * connection settings). Returns "" if no named context is selected.
     */
    static String label(@Nullable ClusterContext context, boolean color) {
        if (context == null || context.name() == null) {
            return "";
        }
        return (color ? context.paint(context.name()) : context.name()) + " ";
    }
}
