package io.raftctl.cluster;

import io.raftctl.output.Json;
import io.raftctl.output.TextPage;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.Status.Laggard;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prints the feature-level part of {@code raftctl status}. The feature level is a number that
 * determines which features the cluster may use. The output shows the current level, the highest
 * possible level, and the members that prevent a higher level.
 *
 * @param node the status to report from, or null if no reachable node supports feature levels
 */
record FeatureLevelStatus(@Nullable Status node) {
    /**
     * Uses the leader's status if it includes a feature level, and otherwise another member's
     * status. During an upgrade, the leader may still run an older raftd that reports no level.
     */
    static FeatureLevelStatus of(ClusterView view) {
        return new FeatureLevelStatus(
                Stream.concat(Stream.ofNullable(view.leaderNode()), view.members().stream())
                        .map(NodeView::status)
                        .filter(status -> status != null && status.getFeatureLevel() > 0)
                        .findFirst()
                        .orElse(null));
    }

    void text(TextPage page) {
        if (node == null) {
            return;
        }
        page.heading("feature level " + node.getFeatureLevel() + ", highest possible "
                + node.getMaxFeatureLevel());
        for (Laggard by : node.getHeldBackByList()) {
            page.heading(line(by, node));
        }
    }

    private static String line(Laggard by, Status node) {
        int supported = by.getFeatureLevel();
        if (supported == 0) {
            return "held back by " + by.getNode() + ", which has not connected since "
                    + node.getNode() + " started";
        }
        return supported < node.getFeatureLevel()
                ? by.getNode() + " supports only level " + supported
                        + ": install the newer release of raftd there"
                : "held back by " + by.getNode() + ", which supports level " + supported;
    }

    /** Writes the keys {@code featureLevel}, {@code maxFeatureLevel} and {@code heldBackBy}. */
    void json(Json json) {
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
