package io.raftctl.health.status;

import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.wire.CoordinationStatus;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Prints the part of {@code raftctl status} that describes the key-value store's history of
 * changes. The output shows the size of the history and the oldest revision that it contains.
 *
 * @param store the report of the member that has applied the most log entries. It is null if no
 *     member has answered, or if that member keeps no history.
 */
record HistoryStatus(@Nullable CoordinationStatus store) {
    static HistoryStatus of(ClusterView view) {
        return new HistoryStatus(view.members().stream()
                .map(NodeView::status)
                .filter(Objects::nonNull)
                .max(Comparator.comparingLong(Status::getAppliedIndex))
                .map(Status::getCoordination)
                .filter(found -> found.getHistoryLimitBytes() > 0)
                .orElse(null));
    }

    void text(TextPage page) {
        if (store != null) {
            String time = store.hasHistoryReachMs()
                    ? Phrases.duration(store.getHistoryReachMs()) + ", "
                    : "";
            page.line("revision " + store.getRevision() + "; the history goes back " + time
                    + "to revision " + oldest(store) + " ("
                    + Phrases.sizeOf(store.getHistoryBytes(), store.getHistoryLimitBytes()) + ")");
        }
    }

    /** Prints a line for each node that has open watches or has cancelled a watch. */
    static void watches(ClusterView view, TextPage page) {
        for (NodeView node : view.members()) {
            CoordinationStatus counts = Objects.requireNonNullElse(
                            node.status(), Status.getDefaultInstance())
                    .getCoordination();
            if (counts.getWatches() + counts.getCancelledWatches() > 0) {
                page.line("watches on " + node.name() + ": " + counts.getWatches() + " open, "
                        + counts.getCancelledWatches()
                        + " cancelled because the client stopped reading");
            }
        }
    }

    /** Writes the key {@code history}. */
    void json(Json json) {
        CoordinationStatus kept = store;
        if (kept == null) {
            json.nothing("history");
        } else {
            json.object(
                    "history",
                    () -> json.put("revision", kept.getRevision())
                            .put("oldestRevision", oldest(kept))
                            .put(
                                    "reachMs",
                                    kept.hasHistoryReachMs()
                                            ? (Long) kept.getHistoryReachMs()
                                            : null)
                            .put("sizeBytes", kept.getHistoryBytes())
                            .put("maxBytes", kept.getHistoryLimitBytes()));
        }
    }

    private static long oldest(CoordinationStatus store) {
        return Math.max(1, store.getOldestRevision());
    }
}
