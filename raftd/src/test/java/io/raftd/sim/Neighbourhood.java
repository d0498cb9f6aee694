package io.raftd.sim;

import io.raftd.node.NodeStatus;
import io.raftd.raft.model.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The simulated clusters that share a clock and a network. It checks that they stay apart. */
final class Neighbourhood {
    final EventQueue events = new EventQueue();
    final EventTrace timeline;
    private final List<Simulator> clusters = new ArrayList<>();

    Neighbourhood(int lines) {
        timeline = new EventTrace(events, lines);
    }

    void add(Simulator cluster) {
        clusters.add(cluster);
        cluster.observe((node, event) -> checkApart(cluster, event));
    }

    Simulator first() {
        return clusters.get(0);
    }

    /** Returns the node of another cluster that runs at an address, or null. */
    @Nullable
    SimNode strangerAt(Simulator own, String address) {
        return strangers(own)
                .filter(node -> node.isUp() && node.address().equals(address))
                .findFirst()
                .orElse(null);
    }

    private Stream<SimNode> strangers(Simulator own) {
        return clusters.stream()
                .filter(cluster -> cluster != own)
                .flatMap(cluster -> cluster.nodes().stream());
    }

    private void checkApart(Simulator own, Event event) {
        if (event instanceof Event.ConfigurationChanged changed) {
            for (SimNode stranger : strangers(own).toList()) {
                NodeStatus status = stranger.lastStatus();
                Violation.unless(
                        status == null || changed.configuration().member(status.self()) == null,
                        "Clusters do not stay apart: one admits the stranger %s at %s",
                        stranger.id(),
                        stranger.address());
            }
        }
    }
}
