package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;

import java.util.List;

/**
 * The note on a cluster that has authentication but no TLS. It does not count against the health,
 * because the same cluster without passwords would be healthy.
 */
public final class PlainPasswords {
    public static final String MESSAGE =
            "passwords offer little protection without TLS: anyone can impersonate a node";

    private PlainPasswords() {}

    public static boolean areUsed(ClusterView view) {
        return view.members().stream()
                .map(NodeView::status)
                .anyMatch(status -> status != null
                        && status.getCoordination().getAuthentication()
                        && !status.hasTls());
    }

    /** Returns the note, if it applies. */
    public static List<String> notes(ClusterView view) {
        return areUsed(view) ? List.of(MESSAGE) : List.of();
    }
}
