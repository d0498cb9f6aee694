package io.raftctl.cluster.diagnosis;

import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.Status.Laggard;
import io.raftd.raft.model.Configuration;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prints the feature-level part of {@code raftctl status}. The output shows the current level, the
 * highest possible level, and the members that prevent a higher level.
 *
 * @param node the status to report from, or null if no member has answered
 */
public record FeatureLevelStatus(@Nullable Status node) {
    /** Uses the leader's status, or else another member's. A node without data has no level. */
    public static FeatureLevelStatus of(ClusterView view) {
        return new FeatureLevelStatus(
                Stream.concat(Stream.ofNullable(view.leaderNode()), view.members().stream())
                        .map(NodeView::status)
                        .filter(status -> status != null && status.getFeatureLevel() > 0)
                        .findFirst()
                        .orElse(null));
    }

    /** Returns whether all members support a level that only an operator can turn on. */
    public boolean awaitsOperator() {
        return node != null
                && node.getMaxFeatureLevel()
                        > Math.max(node.getFeatureLevel(), Configuration.BASE_LEVEL);
    }

    /**
     * Returns a phrase such as "feature level 1 (max 1, held back by n2)". Unless {@code wide},
     * returns null if there is neither a level to raise nor a member to upgrade.
     */
    @Nullable
    public String summary(boolean wide) {
        if (node == null
                || !wide
                        && !awaitsOperator()
                        && node.getHeldBackByList().stream()
                                .allMatch(by -> by.getFeatureLevel() == 0)) {
            return null;
        }
        List<String> ids =
                node.getHeldBackByList().stream().map(Laggard::getNode).toList();
        return "feature level " + node.getFeatureLevel() + " (max " + node.getMaxFeatureLevel()
                + (ids.isEmpty() ? "" : ", held back by " + Phrases.and(ids)) + ")";
    }

    /**
     * Lists the members whose raftd does not support the cluster's current feature level. Wide
     * output also lists the other members that prevent a higher level.
     */
    public void details(TextPage page, UnaryOperator<Step> addressed) {
        if (node == null) {
            return;
        }
        if (awaitsOperator()) {
            Step raise = Step.note("to make the upgrade final:").command("feature-level", "raise");
            page.line(addressed.apply(raise).toString());
        }
        for (Laggard by : node.getHeldBackByList()) {
            int level = by.getFeatureLevel();
            String supports = by.getNode() + " supports only feature level " + level;
            if (level > 0 && level < node.getFeatureLevel()) {
                page.line(supports + ": upgrade raftd there");
            } else if (page.style().wide()) {
                page.line(
                        level > 0
                                ? supports
                                : by.getNode() + " has not reported its feature level since "
                                        + node.getNode() + " started");
            }
        }
    }

    /** Writes the keys {@code featureLevel}, {@code maxFeatureLevel} and {@code heldBackBy}. */
    public void json(Json json) {
        json.put("featureLevel", node == null ? null : node.getFeatureLevel())
                .put("maxFeatureLevel", node == null ? null : node.getMaxFeatureLevel())
                .array(
                        "heldBackBy",
                        node == null ? List.<Laggard>of() : node.getHeldBackByList(),
                        (entry, by) -> entry.put("node", by.getNode())
                                .put(
                                        "featureLevel",
                                        by.getFeatureLevel() == 0 ? null : by.getFeatureLevel()));
    }
}
