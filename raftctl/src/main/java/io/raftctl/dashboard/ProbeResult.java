package io.raftctl.dashboard;

import io.raftctl.cluster.ClusterProbe;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.events.timeline.NodeEvent;
import io.raftctl.log.LogTail;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Sighting;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one look at a cluster has found, before anything is made of it.
 *
 * @param timeMs when it was taken, since 1970
 * @param events new ones, in order
 * @param logs by node id
 * @param readUs how long a linearizable read took; null when none was served, or asked for
 * @param unserved why none was served; null when one was, or none was asked for
 */
record ProbeResult(
        long timeMs,
        List<Sighting> sightings,
        List<NodeEvent> events,
        Map<String, LogTail> logs,
        @Nullable Long readUs,
        @Nullable String unserved) {
    ProbeResult {
        sightings = List.copyOf(sightings);
        events = List.copyOf(events);
        logs = Map.copyOf(logs);
    }

    /** As the dashboard takes it. */
    Poll glimpse() {
        ClusterView view = ClusterView.of(sightings, ClusterProbe.MAX_LAG);
        return new Poll(
                timeMs,
                unserved == null ? view : ClusterProbe.unserved(view, unserved),
                events,
                logs,
                readUs);
    }
}
