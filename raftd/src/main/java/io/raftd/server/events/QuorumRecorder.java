package io.raftd.server.events;

import io.raftd.names.EventType;
import io.raftd.node.Node;
import io.raftd.node.NodeCondition;
import io.raftd.node.NodeStatus;
import io.raftd.quorum.Fitness;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.ReplicaId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records whether a leader can commit, and which voters it cannot count on: at the start of its
 * term, and whenever that changes. No election shows an outage in which the leader stays.
 */
public final class QuorumRecorder {
    /** A shorter time without a commit is only a slow write. */
    private static final long PATIENCE_MS = 2000;

    private final BiConsumer<EventType, Map<String, @Nullable Object>> journal;
    private final long electionTimeoutMs;
    private Map<String, Object> recorded = Map.of();
    private long term;
    private long commitIndex;
    private long committedAtMs;
    private @Nullable Long waitingSinceMs;
    private @Nullable Long blockedSinceMs;

    public QuorumRecorder(
            BiConsumer<EventType, Map<String, @Nullable Object>> journal, long electionTimeoutMs) {
        this.journal = journal;
        this.electionTimeoutMs = electionTimeoutMs;
    }

    /** Records what has changed since the last call. */
    public void observe(Node node, long nowNs) {
        NodeStatus status = node.status();
        if (status.role() != Event.RoleName.LEADER) {
            return;
        }
        long nowMs = nowNs / 1_000_000;
        follow(status, nowMs);
        NodeCondition condition = node.condition();
        long sinceMs = Objects.requireNonNullElse(waitingSinceMs, nowMs);
        boolean blocked = condition.writesRefused()
                || nowMs - sinceMs >= PATIENCE_MS
                || condition.writesStalled() && nowMs - committedAtMs >= PATIENCE_MS;
        if (blocked && blockedSinceMs == null) {
            blockedSinceMs = sinceMs;
        }
        Map<String, Object> state = state(status, node.fitness(), blocked);
        if (!state.equals(recorded)) {
            recorded = state;
            Map<String, @Nullable Object> values = new LinkedHashMap<>(state);
            values.put(
                    "blockedMs", blockedSinceMs == null ? null : (Long) (nowMs - blockedSinceMs));
            values.put("electionTimeoutMs", electionTimeoutMs);
            journal.accept(EventType.QUORUM_CHANGED, values);
        }
        if (!blocked) {
            blockedSinceMs = null;
        }
    }

    private void follow(NodeStatus status, long nowMs) {
        boolean elected = status.term() != term;
        if (elected) {
            term = status.term();
            recorded = Map.of();
            blockedSinceMs = null;
        }
        if (elected || status.log().commitIndex() != commitIndex) {
            commitIndex = status.log().commitIndex();
            committedAtMs = nowMs;
            waitingSinceMs = null;
        }
        if (waitingSinceMs == null && status.log().lastIndex() > commitIndex) {
            waitingSinceMs = nowMs;
        }
    }

    /**
     * Voters fall behind and catch up all the time, so they are named only while nothing commits.
     */
    private static Map<String, Object> state(
            NodeStatus status, Map<ReplicaId, Fitness> fitness, boolean blocked) {
        List<NodeStatus.Peer> peers = status.membership().peers();
        Map<String, Object> state = new LinkedHashMap<>();
        state.put("commits", !blocked);
        state.put(
                "silent",
                voters(
                        status,
                        peers.stream()
                                .filter(peer -> !peer.recentlyActive())
                                .map(NodeStatus.Peer::replica)));
        state.put("diskStalled", voters(status, having(fitness, Set.of(Fitness.DISK_STALLED))));
        state.put("diskFull", voters(status, having(fitness, Set.of(Fitness.DISK_FULL))));
        state.put(
                "behind",
                voters(
                        status,
                        having(
                                fitness,
                                blocked
                                        ? Set.of(
                                                Fitness.REBUILDING,
                                                Fitness.STALLED,
                                                Fitness.LAGGING)
                                        : Set.of())));
        return state;
    }

    private static Stream<ReplicaId> having(Map<ReplicaId, Fitness> fitness, Set<Fitness> kinds) {
        return fitness.keySet().stream().filter(replica -> kinds.contains(fitness.get(replica)));
    }

    private static List<String> voters(NodeStatus status, Stream<ReplicaId> replicas) {
        return replicas.filter(Objects.requireNonNull(status.membership().configuration())::isVoter)
                .map(ReplicaId::node)
                .sorted()
                .toList();
    }
}
