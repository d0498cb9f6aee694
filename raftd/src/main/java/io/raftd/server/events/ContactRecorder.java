package io.raftd.server.events;

import io.raftd.node.NodeStatus;
import io.raftd.protocol.wire.Incident;
import io.raftd.raft.model.ReplicaId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Notes each time that a follower of this leader falls silent or behind, and then recovers. A
 * single status shows that only by luck. The journal does not get these incidents, so a restart
 * forgets them.
 */
public final class ContactRecorder {
    /** A shorter delay can be a garbage collection or a busy CPU. */
    private static final long MIN_LIMIT_MS = 1000;

    /** A lapse that has not ended yet, with the longest delays that were measured in it. */
    private record Lapse(long silentMs, long lagMs) {}

    private final RecentTrouble trouble;
    private final long limitMs;

    /** The followers that have kept up in this term, each with its present lapse, or null. */
    private final Map<ReplicaId, @Nullable Lapse> followers = new HashMap<>();

    private long term;
    private long observedAtMs;

    public ContactRecorder(RecentTrouble trouble, long electionTimeoutMs) {
        this.trouble = trouble;
        limitMs = Math.max(MIN_LIMIT_MS, electionTimeoutMs);
    }

    /** Takes the leader's view of its followers. Call this twice a second. */
    public void observe(long nowTerm, List<NodeStatus.Peer> peers, long nowNs, long wallMs) {
        long nowMs = nowNs / 1_000_000;
        // After a delay of the leader itself, all followers look late.
        if (nowTerm != term || nowMs - observedAtMs > MIN_LIMIT_MS) {
            followers.clear();
        }
        term = nowTerm;
        observedAtMs = nowMs;
        peers.forEach(peer -> observe(peer, wallMs));
    }

    private void observe(NodeStatus.Peer peer, long wallMs) {
        Long silentMs = peer.lastContactMs();
        Long lagNs = peer.pace().lag();
        if (silentMs == null || lagNs == null) {
            return;
        }
        long lagMs = lagNs / 1_000_000;
        Lapse lapse = followers.get(peer.replica());
        if (silentMs > limitMs || lagNs > peer.pace().limit()) {
            if (followers.containsKey(peer.replica())) {
                followers.put(
                        peer.replica(),
                        lapse == null
                                ? new Lapse(silentMs, lagMs)
                                : new Lapse(
                                        Math.max(silentMs, lapse.silentMs),
                                        Math.max(lagMs, lapse.lagMs)));
            }
            return;
        }
        followers.put(peer.replica(), null);
        if (lapse != null) {
            trouble.add(
                    wallMs,
                    Incident.newBuilder()
                            .setKind(
                                    lapse.silentMs > limitMs
                                            ? Incident.Kind.SILENCE
                                            : Incident.Kind.LAG)
                            .setNode(peer.replica().node())
                            .setTerm(term)
                            .setDurationMs(
                                    lapse.silentMs > limitMs ? lapse.silentMs : lapse.lagMs));
        }
    }
}
