package io.raftctl.health.status;

import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.wire.Joiner;
import io.raftd.text.HostPort;
import io.raftd.text.Phrases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of {@code raftctl status} that shows who has the autopilot, and what it does. */
record AutopilotStatus(ClusterView view) {
    /** Returns words such as "autopilot on", or null if no member that answers has it. */
    @Nullable
    String summary() {
        List<String> without = members(false);
        if (members(true).isEmpty()) {
            return null;
        }
        return without.isEmpty() ? "autopilot on" : "autopilot off on " + Phrases.and(without);
    }

    private List<String> members(boolean on) {
        return view.members().stream()
                .filter(node -> node.status() != null && node.status().getAutopilot() == on)
                .map(NodeView::name)
                .sorted()
                .toList();
    }

    /** Returns whether the autopilot brings the joiner in without an operator. */
    boolean admits(Joiner joiner) {
        return view.autopilotTasks().stream()
                .anyMatch(task -> HostPort.same(task.address(), joiner.getAddress())
                        && task.state().isUnderWay());
    }

    void text(TextPage page) {
        if (!view.autopilotTasks().isEmpty()) {
            page.line("");
            view.autopilotTasks().forEach(task -> page.line(task.sentence()));
        }
    }

    void json(Json json) {
        json.array(
                "autopilot",
                view.autopilotTasks(),
                (entry, task) -> entry.put("node", task.node())
                        .put("diskId", task.diskId())
                        .put("address", task.address())
                        .put("action", task.action().word())
                        .put("state", task.state().word())
                        .put("reason", task.reason())
                        .put("waitMs", task.waitMs()));
    }
}
