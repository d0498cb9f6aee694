package io.raftctl.dashboard.model;

import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.wire.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the dashboard's own polls have shown. They fill the gaps in the journals, because a dead
 * node cannot record its own failure. Times are in ms since the epoch.
 *
 * @param silences the latest occasions on which a node stopped answering
 * @param roles the latest changes of role that the polls have shown, including each node's first
 * @param ledMs the time of the last poll that found a leader, or null if none did
 * @param ledTerm the term of that leader
 * @param transfers how far each running transfer has been seen to come, by {@link NodeState#key}
 */
public record Observations(
        List<Silence> silences,
        List<Role.Change> roles,
        @Nullable Long ledMs,
        long ledTerm,
        Map<String, TransferPace> transfers) {
    static final Observations NONE = new Observations(List.of(), List.of(), null, 0, Map.of());

    private static final int MAX_SILENCES = 200;
    private static final int MAX_ROLES = 2000;

    /** A node that stopped answering, and the time of its last answer. */
    public record Silence(String node, long timeMs) {}

    public Observations {
        silences = List.copyOf(silences);
        roles = List.copyOf(roles);
    }

    /** Returns a copy that also lists the nodes that stopped answering at this poll. */
    Observations with(Poll poll, List<NodeState> before, List<NodeState> after) {
        Set<String> stopped = new HashSet<>();
        before.stream().filter(NodeState::isLive).map(NodeState::key).forEach(stopped::add);
        after.stream().filter(NodeState::isLive).map(NodeState::key).forEach(stopped::remove);
        List<Silence> more = after.stream()
                .filter(node -> stopped.contains(node.key()))
                .map(node -> new Silence(
                        node.name(), Objects.requireNonNullElse(node.heardMs(), poll.timeMs())))
                .toList();
        boolean led = poll.cluster().leaderNode() != null;
        return new Observations(
                DashboardState.last(silences, more, MAX_SILENCES),
                DashboardState.last(roles, roleChanges(poll, before, after), MAX_ROLES),
                led ? (Long) poll.timeMs() : ledMs,
                led ? Objects.requireNonNullElse(poll.cluster().term(), 0L) : ledTerm,
                transfers(poll, after));
    }

    private Map<String, TransferPace> transfers(Poll poll, List<NodeState> nodes) {
        Map<String, TransferPace> paces = new HashMap<>();
        for (NodeState node : nodes) {
            NodeView.Transfer transfer = node.view().transfer();
            if (transfer != null) {
                paces.put(
                        node.key(),
                        TransferPace.of(
                                transfers.get(node.key()), poll.timeMs(), transfer.doneBytes()));
            }
        }
        return Map.copyOf(paces);
    }

    private List<Role.Change> roleChanges(
            Poll poll, List<NodeState> before, List<NodeState> after) {
        boolean answeredBefore = before.stream().anyMatch(NodeState::isLive);
        Map<String, Role> known = new HashMap<>();
        before.forEach(node -> known.put(node.key(), Role.of(node, answeredBefore)));
        List<Role.Change> changes = new ArrayList<>();
        for (NodeState node : after) {
            Role role = Role.of(node, poll.cluster().isAnswered());
            boolean isNew = node.seenMs() == null && !node.view().wasAsked();
            if (!isNew && role != known.get(node.key())) {
                if (role == Role.DOWN && node.heardMs() != null) {
                    changes.add(new Role.Change(
                            node.name(), Math.min(poll.timeMs(), node.heardMs() + 1), role));
                }
                changes.add(new Role.Change(node.name(), observedMs(poll, node), role));
            }
        }
        return changes;
    }

    /**
     * Returns when a node had the role that a poll has found. That is when the node wrote its
     * status, by the same clock as its journal. The poll ends later. By then the journal may have
     * the next role, and the outdated one would take its place until the next poll. A clock that is
     * slightly wrong must not reorder the node's observations.
     */
    private long observedMs(Poll poll, NodeState node) {
        Status status = node.status();
        if (status == null || status.getWallTimeMs() == 0) {
            return poll.timeMs();
        }
        long reportedMs = roles.stream()
                .filter(earlier -> earlier.node().equals(node.name()))
                .mapToLong(Role.Change::timeMs)
                .reduce(status.getWallTimeMs() - node.aheadMs(), Math::max);
        return Math.min(reportedMs, poll.timeMs());
    }
}
