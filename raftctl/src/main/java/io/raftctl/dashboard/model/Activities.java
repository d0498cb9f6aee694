package io.raftctl.dashboard.model;

import io.raftctl.cluster.NodeActivity;
import io.raftd.protocol.wire.Activity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes have reported of their clients, their processes and their past. It is immutable.
 */
public final class Activities {
    static final Activities NONE = new Activities(null, Map.of(), Map.of(), List.of());

    private final @Nullable Long openedMs;
    private final Map<String, NodeActivity> nodes;
    private final Map<String, NodePast> pasts;
    private final List<PerformanceSample> earlier;

    private Activities(
            @Nullable Long openedMs,
            Map<String, NodeActivity> nodes,
            Map<String, NodePast> pasts,
            List<PerformanceSample> earlier) {
        this.openedMs = openedMs;
        this.nodes = nodes;
        this.pasts = pasts;
        this.earlier = earlier;
    }

    Activities with(Poll poll, List<NodeState> states) {
        long opened = openedMs == null ? poll.timeMs() : openedMs;
        Map<String, NodeActivity> next = new HashMap<>(nodes);
        Map<String, NodePast> known = new TreeMap<>(pasts);
        for (Map.Entry<String, Activity> node : poll.activity().entrySet()) {
            Activity report = node.getValue();
            if (report.hasSeries()) {
                known.putIfAbsent(node.getKey(), NodePast.of(report, poll.timeMs()));
            }
            next.compute(
                    node.getKey(),
                    (key, before) ->
                            before == null ? new NodeActivity(null, report) : before.then(report));
        }
        next.keySet()
                .retainAll(states.stream()
                        .filter(node -> node.isLive() && !poll.isLate(node.view()))
                        .map(NodeState::key)
                        .toList());
        return new Activities(
                opened,
                next,
                known,
                known.size() == pasts.size() ? earlier : NodePast.samples(known, opened));
    }

    /** Returns the reports of the nodes that answer and can tell, by {@link NodeState#key}. */
    public Map<String, NodeActivity> nodes() {
        return nodes;
    }

    /** Returns the samples from before the first poll, oldest first. */
    List<PerformanceSample> earlier() {
        return earlier;
    }
}
