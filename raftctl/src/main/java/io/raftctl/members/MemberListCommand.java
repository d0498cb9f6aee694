package io.raftctl.members;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.diagnosis.NodeStateText;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.NodeView.Progress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code raftctl member list} prints each member with its role and replication progress. */
final class MemberListCommand extends Verb {
    private static final List<Column<NodeView>> COLUMNS = List.of(
            Column.of("ID", NodeView::id),
            Column.of("ADDRESS", NodeView::address),
            Column.of("ROLE", node -> NodeStateText.shown(role(node))),
            Column.of("VOTER", node -> node.isVoter() ? "yes" : "no"),
            Column.of("REACHABLE", node -> node.isReachable() ? "yes" : "no"),
            Column.of(
                    "MATCH",
                    node -> node.progress() == null ? null : node.progress().match()),
            Column.of(
                    "LAG",
                    node -> node.progress() == null ? null : node.progress().lag()),
            Column.wide("DISK", NodeView::diskId));

    MemberListCommand() {
        super(Effect.READS_CLUSTER, """
                List the members
                MATCH is the last index that a member has confirmed to the leader. LAG is the number
                of entries that the member lacks. -o wide adds the disk id, which identifies the
                member's data directory.
                The PRIORITY column appears only if the members have different values for raftd's
                --leader-priority option.
                $ raftctl member list
                $ raftctl member list -o json
                """);
    }

    @Override
    protected void run() {
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            ClusterView view = ChangeRequester.requireFormed(probe.view(Inquiry.STATUS));
            print(new Document() {
                @Override
                public void text(TextPage page) {
                    page.table(
                            columns(view),
                            view.members().stream()
                                    .sorted(Comparator.comparing(NodeView::name))
                                    .toList());
                }

                @Override
                public void json(Json json) {
                    json.put("configIndex", view.configIndex())
                            .put("joint", view.joint())
                            .array("members", view.members(), MemberListCommand::member);
                }
            });
        }
    }

    private static List<Column<NodeView>> columns(ClusterView view) {
        List<Column<NodeView>> columns = new ArrayList<>(COLUMNS);
        if (view.members().stream()
                        .map(MemberListCommand::priority)
                        .filter(Objects::nonNull)
                        .distinct()
                        .count()
                > 1) {
            columns.add(Column.of("PRIORITY", MemberListCommand::priority));
        }
        return columns;
    }

    private static void member(Json json, NodeView node) {
        Progress progress = node.progress();
        json.put("id", node.id())
                .put("address", node.address())
                .put("diskId", node.diskId())
                .put("role", role(node))
                .put("voter", node.isVoter())
                .put("learner", node.isLearner())
                .put("reachable", node.isReachable())
                .put("matchIndex", progress == null ? null : progress.match())
                .put("lagEntries", progress == null ? null : progress.lag())
                .put("leaderPriority", priority(node));
    }

    private static @Nullable String role(NodeView node) {
        return node.status() == null || node.status().getRole().isEmpty()
                ? null
                : node.status().getRole();
    }

    private static @Nullable Integer priority(NodeView node) {
        return node.status() == null ? null : node.status().getLeaderPriority();
    }
}
