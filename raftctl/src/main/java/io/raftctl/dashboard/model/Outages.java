package io.raftctl.dashboard.model;

import io.raftctl.events.timeline.NodeEvent;
import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The failures that the dashboard has observed since it started. The dashboard tracks them itself,
 * because a dead node cannot record its own failure. Times are in ms since the epoch.
 *
 * @param silences the latest occasions on which a node stopped answering
 * @param roles the latest changes of role that the polls have shown, including each node's first
 * @param ledMs the time of the last poll that found a leader, or null if none did
 */
public record Outages(
        List<Silence> silences,
        List<Role.Change> roles,
        @Nullable Long ledMs) {
    static final Outages NONE = new Outages(List.of(), List.of(), null);

    private static final int MAX_SILENCES = 200;
    private static final int MAX_ROLES = 2000;

    /** A node that stopped answering, and the time of its last answer. */
    public record Silence(String node, long timeMs) {}

    public Outages {
        silences = List.copyOf(silences);
        roles = List.copyOf(roles);
    }

    /** Returns a copy that also lists the nodes that stopped answering at this poll. */
    Outages with(Poll poll, List<NodeState> before, List<NodeState> after) {
        Set<String> stopped = new HashSet<>();
        before.stream().filter(NodeState::isLive).map(NodeState::key).forEach(stopped::add);
        after.stream().filter(NodeState::isLive).map(NodeState::key).forEach(stopped::remove);
        List<Silence> more = after.stream()
                .filter(node -> stopped.contains(node.key()))
                .map(node -> new Silence(
                        node.name(), Objects.requireNonNullElse(node.heardMs(), poll.timeMs())))
                .toList();
        return new Outages(
                DashboardState.last(silences, more, MAX_SILENCES),
                DashboardState.last(roles, roleChanges(poll, before, after), MAX_ROLES),
                poll.cluster().leaderNode() == null ? ledMs : (Long) poll.timeMs());
    }

    private static List<Role.Change> roleChanges(
            Poll poll, List<NodeState> before, List<NodeState> after) {
        boolean answeredBefore = before.stream().anyMatch(NodeState::isLive);
        Map<String, Role> known = new HashMap<>();
        before.forEach(node -> known.put(node.key(), Role.of(node, answeredBefore)));
        List<Role.Change> changes = new ArrayList<>();
        for (NodeState node : after) {
            Role role = Role.of(node, poll.cluster().isAnswered());
            if (role != known.get(node.key())) {
                if (role == Role.DOWN && node.heardMs() != null) {
                    changes.add(new Role.Change(
                            node.name(), Math.min(poll.timeMs(), node.heardMs() + 1), role));
                }
                changes.add(new Role.Change(node.name(), poll.timeMs(), role));
            }
        }
        return changes;
    }

    /**
     * Returns the time at which the last leader stepped down or fell silent, or null if that is
     * unknown. The time normally comes from the nodes' events. If the events do not show the end of
     * that leadership, the result is the time at which the dashboard last saw the leader.
     */
    @Nullable
    Long leaderEndMs(List<NodeEvent> events) {
        Long endMs = null;
        for (NodeEvent event : events.stream()
                .sorted(Comparator.comparingLong(NodeEvent::timeMs))
                .toList()) {
            boolean namesLeader = event.leader() != null;
            if (event.is(EventType.LEADER_CHANGED) && namesLeader) {
                endMs = null;
            } else if (event.is(EventType.STEPPED_DOWN)) {
                endMs = event.timeMs();
            } else if (event.is(EventType.ELECTION_TIMEOUT) && namesLeader && endMs == null) {
                endMs = event.timeMs() - Objects.requireNonNullElse(event.silentMs(), 0L);
            }
        }
        return endMs == null || ledMs != null && ledMs > endMs ? ledMs : endMs;
    }
}
