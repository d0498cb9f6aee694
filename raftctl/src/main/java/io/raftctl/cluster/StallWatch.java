package io.raftctl.cluster;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.raftctl.diagnosis.MemberLookup;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Sighting;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.Status;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds stalled followers under a leader that is too old to measure their pace. It compares the
 * polls of one probe, and adds to the leader's status what a newer leader would report.
 */
final class StallWatch {
    static final Duration LIMIT = Duration.ofSeconds(2);

    /** When each follower was first seen to hold entries back after its match index, in ns. */
    private final Map<Position, Long> since = new HashMap<>();

    private record Position(ByteString disk, long matchIndex) {}

    /** Returns whether the member may have stalled, and the view does not say yet. */
    static boolean isInDoubt(ClusterView view, NodeView node) {
        return MemberLookup.hasUnstoredEntries(node)
                && view.pace(node).equals(PeerStatus.Pace.getDefaultInstance());
    }

    /** Takes the next poll and its view, and returns the poll with the stalls. */
    List<Sighting> observe(List<Sighting> poll, ClusterView view, long now) {
        List<Position> held = view.members().stream()
                .filter(node ->
                        MemberLookup.hasUnstoredEntries(node) && view.pace(node).getLimitMs() == 0)
                .map(node -> new Position(
                        requireNonNull(node.status()).getDisk(),
                        requireNonNull(node.progress()).matchIndex()))
                .toList();
        since.keySet().retainAll(held);
        held.forEach(position -> since.putIfAbsent(position, now));
        return held.isEmpty()
                ? poll
                : poll.stream().map(sighting -> withStalls(sighting, now)).toList();
    }

    private Sighting withStalls(Sighting sighting, long now) {
        if (sighting.status() == null) {
            return sighting;
        }
        Status.Builder status = sighting.status().toBuilder();
        for (PeerStatus.Builder peer : status.getPeersBuilderList()) {
            long stalled = now
                    - since.getOrDefault(new Position(peer.getDisk(), peer.getMatchIndex()), now);
            if (stalled >= LIMIT.toNanos()) {
                peer.getPaceBuilder().setStalledMs(stalled / 1_000_000);
            }
        }
        return sighting.withStatus(status.build());
    }
}
