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
 * The feature level of a cluster, the highest possible one, and the members that hold it back, as
 * one of its nodes knows them.
 *
 * @param node null when no node that answered knows of feature levels
 */
record FeatureLevelStatus(@Nullable Status node) {
    /** As the leader knows it. During an upgrade that may be older than other members. */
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

    /** The members {@code featureLevel}, {@code maxFeatureLevel} and {@code heldBackBy}. */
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
