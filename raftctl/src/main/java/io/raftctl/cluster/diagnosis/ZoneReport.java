package io.raftctl.cluster.diagnosis;

import io.raftctl.cli.output.Json;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Voters;
import io.raftd.quorum.Zones;
import io.raftd.quorum.Zones.Loss;
import io.raftd.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Says which zones a cluster can lose, for {@code status}, the dashboard and the plans of
 * membership changes. It says nothing if no voter reports a zone.
 */
public record ZoneReport(Zones<NodeView> zones) {
    public static ZoneReport of(Voters<NodeView> voters) {
        return new ZoneReport(new Zones<>(voters, ZoneReport::zone));
    }

    /** Describes the cluster as it is. One that is unavailable already can lose no zone. */
    public static ZoneReport of(ClusterView view) {
        return of(view, ZoneReport::zone);
    }

    /** Works like {@link #of(ClusterView)}, for a caller that remembers the nodes' zones. */
    public static ZoneReport of(ClusterView view, Function<NodeView, @Nullable String> zone) {
        Voters<NodeView> voters = view.voters();
        if (view.isUnavailable()) {
            voters = new Voters<>(voters.current(), voters.old(), Set.of(), voters.reaches(), null);
        }
        return new ZoneReport(new Zones<>(voters, zone));
    }

    /** Returns the zone that the node has reported, or null. */
    public static @Nullable String zone(NodeView node) {
        Status status = node.status();
        return status == null || status.getZone().isEmpty() ? null : status.getZone();
    }

    public boolean survivesAnyLoss() {
        return named(Loss.SURVIVED).equals(zones.names());
    }

    /** Returns a text such as "cannot lose a or b; can lose c", or null without zones. */
    public @Nullable String summary() {
        if (zones.names().isEmpty()) {
            return null;
        }
        List<String> parts = new ArrayList<>();
        List<String> fatal = named(Loss.FATAL);
        List<String> uncertain = named(Loss.UNCERTAIN);
        List<String> survived = named(Loss.SURVIVED);
        if (!fatal.isEmpty()) {
            parts.add("cannot lose " + Phrases.or(fatal));
        }
        if (!uncertain.isEmpty()) {
            parts.add("may not survive the loss of " + Phrases.or(uncertain));
        }
        if (!survived.isEmpty()) {
            parts.add("can lose " + (survived.size() > 1 ? "any one of " : "")
                    + Phrases.and(survived));
        }
        List<String> unknown = names(zones.votersIn(null));
        if (!unknown.isEmpty()) {
            parts.add(
                    unknown.size() == 1
                            ? "the zone of " + unknown.getFirst() + " is unknown"
                            : "the zones of " + Phrases.and(unknown) + " are unknown");
        }
        return String.join("; ", parts);
    }

    /** Returns the summary as a line of its own, or no line without zones. */
    public List<String> lines() {
        String summary = summary();
        return summary == null ? List.of() : List.of("zones: " + summary);
    }

    /** Writes the key {@code zones}. */
    public void json(Json json) {
        if (zones.names().isEmpty()) {
            json.nothing("zones");
            return;
        }
        json.array("zones", zones.names(), (entry, zone) -> {
            Loss loss = zones.loss(zone);
            entry.put("name", zone)
                    .strings("voters", names(zones.votersIn(zone)))
                    .put(
                            "canLose",
                            loss == Loss.UNCERTAIN ? null : (Boolean) (loss == Loss.SURVIVED));
        });
    }

    private List<String> named(Loss loss) {
        return zones.names().stream().filter(zone -> zones.loss(zone) == loss).toList();
    }

    private static List<String> names(List<NodeView> nodes) {
        return nodes.stream().map(NodeView::name).sorted().toList();
    }
}
