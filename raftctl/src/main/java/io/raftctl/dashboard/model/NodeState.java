package io.raftctl.dashboard.model;

import io.raftctl.cluster.diagnosis.ZoneReport;
import io.raftctl.cluster.view.ClockOffset;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.Contact;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the dashboard knows about one node. If the node stops answering, the dashboard keeps only
 * the node's identity and the time of its last answer, because an outdated status would mislead.
 * Times are in ms since the epoch.
 *
 * @param view the node according to the latest poll
 * @param seenMs when the node last answered the dashboard, or null if it never has
 * @param heardMs when the node last answered the dashboard or a leader, or null if unknown
 * @param zone the zone in the node's last answer, or null
 */
public record NodeState(
        NodeView view,
        @Nullable Long seenMs,
        @Nullable Long heardMs,
        @Nullable String zone) {
    /** A smaller difference between clocks may be an error of measurement, and is ignored. */
    private static final long MIN_SKEW_MS = 1000;

    /** Returns the node's status, or null if the node did not answer the latest poll. */
    public @Nullable Status status() {
        return view.status();
    }

    /** Returns true if the node answered the latest poll. */
    public boolean isLive() {
        return view.isReachable();
    }

    public String name() {
        return view.name();
    }

    /**
     * Returns a unique key for the node. The key includes the disk id, because two nodes may have
     * the same node id.
     */
    public String key() {
        return key(view);
    }

    public static String key(NodeView view) {
        return view.name() + "/" + (view.diskId() == null ? "" : view.diskId());
    }

    /** Returns how far the node's clock is ahead of this machine's, or 0 if that is unknown. */
    long aheadMs() {
        ClockOffset clock = view.clock();
        return clock == null || Math.abs(clock.ms()) < MIN_SKEW_MS ? 0 : clock.ms();
    }

    /** Returns this state with an answer that is so much older than its poll. */
    NodeState late(long ms) {
        return seenMs == null ? this : new NodeState(view, seenMs - ms, seenMs - ms, zone);
    }

    /** Returns the time since the node last answered, or null if it never has. */
    public @Nullable Long ageMs(long nowMs) {
        return seenMs == null ? null : (Long) Math.max(0, nowMs - seenMs);
    }

    /**
     * Returns the state of each node after a poll. If no node answered, the result lists the nodes
     * that were already known, and marks them as unreachable.
     */
    static List<NodeState> next(List<NodeState> before, List<NodeView> found, long timeMs) {
        boolean answered = found.stream().anyMatch(NodeView::isReachable);
        boolean known = before.stream().anyMatch(node -> node.seenMs != null);
        return answered || !known
                ? found.stream()
                        .map(view -> next(before, view, timeMs).heardByLeader(timeMs))
                        .sorted(Comparator.comparing(NodeState::name).thenComparing(NodeState::key))
                        .toList()
                : silent(before, found);
    }

    private static NodeState next(List<NodeState> before, NodeView view, long timeMs) {
        if (view.status() != null) {
            return new NodeState(view, timeMs, timeMs, ZoneReport.zone(view));
        }
        for (NodeState node : before) {
            boolean nameless = view.id() == null && node.view.address().equals(view.address());
            if (nameless) {
                return node.silent(view.advice());
            }
            if (key(view).equals(node.key())) {
                return new NodeState(view, node.seenMs, node.heardMs, node.zone);
            }
        }
        return new NodeState(view, null, null, null);
    }

    private NodeState heardByLeader(long timeMs) {
        Long agoMs = view.progress() == null ? null : view.progress().lastContactMs();
        return agoMs == null || heardMs != null && heardMs >= timeMs - agoMs
                ? this
                : new NodeState(view, seenMs, timeMs - agoMs, zone);
    }

    private static List<NodeState> silent(List<NodeState> before, List<NodeView> found) {
        Map<String, Advice> errors = new HashMap<>();
        found.forEach(view -> errors.put(view.address(), view.advice()));
        List<NodeState> nodes = new ArrayList<>();
        for (NodeState node : before) {
            Advice error = errors.getOrDefault(node.view.address(), Advice.NONE);
            nodes.add(node.silent(error.equals(Advice.NONE) ? NodeView.NOT_ASKED : error));
        }
        return nodes;
    }

    private NodeState silent(Advice error) {
        NodeView silent = new NodeView(
                view.id(),
                view.address(),
                view.diskId(),
                view.membership(),
                null,
                error.toString(),
                null,
                null,
                null,
                Contact.FAILED,
                null,
                false,
                error);
        return new NodeState(silent, seenMs, heardMs, zone);
    }
}
