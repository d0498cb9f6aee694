package io.raftctl.dashboard.model;

import io.raftctl.events.timeline.LeaderChange;
import io.raftctl.events.timeline.LeaderChange.Cause;
import io.raftctl.events.timeline.NodeEvent;
import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Works out which role a node had when. There are three sources: the node's own journal, what the
 * other journals say about it as a leader, and what the dashboard has seen. A dead node records
 * nothing, so it keeps its last role until the first sign that it was down.
 */
public final class RoleHistory {
    /** A smaller difference between clocks may be an error of measurement, and is ignored. */
    private static final long MIN_SKEW_MS = 1000;

    /** A sign of a role. One with {@code deposes} counts only if the node is then the leader. */
    private record Sign(long timeMs, Role role, boolean deposes) {}

    private final DashboardState state;
    private final NodeState node;
    private final String name;
    private final Map<String, Long> skews = new HashMap<>();
    private final List<Sign> signs = new ArrayList<>();

    private RoleHistory(DashboardState state, NodeState node) {
        this.state = state;
        this.node = node;
        name = node.name();
        for (NodeState each : state.nodes()) {
            Long ms = each.view().clockOffsetMs();
            skews.put(each.name(), ms == null || Math.abs(ms) < MIN_SKEW_MS ? 0 : ms);
        }
    }

    /** Returns the changes of a node's role, oldest first, by this machine's clock. */
    public static List<Role.Change> of(DashboardState state, NodeState node) {
        RoleHistory history = new RoleHistory(state, node);
        history.readJournals();
        history.readElections();
        history.readObservations();
        return history.changes();
    }

    private long local(String clock, long timeMs) {
        return timeMs - skews.getOrDefault(clock, 0L);
    }

    private void add(long timeMs, Role role) {
        signs.add(new Sign(timeMs, role, false));
    }

    private void readJournals() {
        Long firstMs = null;
        Long listedMs = null;
        for (NodeEvent e : state.events()) {
            long timeMs = local(e.node(), e.timeMs());
            if (e.node().equals(name)) {
                firstMs = firstMs == null ? timeMs : firstMs;
                readOwn(e, timeMs, firstMs);
            } else if (e.isLeaderGone()
                    && name.equals(e.leader())
                    && !e.is(EventType.LEADER_ELECTED)
                    && !e.is(EventType.ELECTION_LEARNED)) {
                long silentMs = Objects.requireNonNullElse(e.silentMs(), 0L);
                signs.add(new Sign(timeMs - silentMs, Role.DOWN, true));
            } else if (listedMs == null
                    && e.is(EventType.CONFIG_CHANGED)
                    && e.voters().contains(name)) {
                listedMs = timeMs;
            }
        }
        Long sinceMs = firstMs != null ? firstMs : listedMs;
        if (sinceMs != null && signs.stream().allMatch(Sign::deposes)) {
            // The journal shows no change. A node led from the start only if nothing says when it
            // won.
            boolean led = state.outages().roles().stream()
                    .filter(seen -> seen.node().equals(name))
                    .limit(1)
                    .anyMatch(seen -> seen.role() == Role.LEADER);
            add(sinceMs, led && state.changes().isEmpty() ? Role.LEADER : Role.FOLLOWER);
        }
    }

    private void readOwn(NodeEvent e, long timeMs, long firstMs) {
        switch (e.kind()) {
            case STARTED -> {
                if (e.seq() > 1 && e.term() > 0) {
                    add(timeMs - 1, Role.DOWN);
                }
                add(timeMs, Role.FOLLOWER);
            }
            case STOPPING, REMOVED -> add(timeMs, Role.DOWN);
            case ROLE_CHANGED -> {
                if (signs.stream().allMatch(Sign::deposes)) {
                    add(firstMs, Role.named(e.from()));
                }
                add(timeMs, Role.named(e.to()));
            }
            default -> {}
        }
    }

    private void readElections() {
        for (LeaderChange change : state.changes()) {
            if (!change.hasLeader()) {
                continue;
            }
            long timeMs = local(change.leader(), change.timeMs());
            if (change.leader().equals(name)) {
                add(timeMs, Role.LEADER);
            } else {
                boolean fell = name.equals(change.former())
                        && (change.cause() == Cause.LEADER_GONE
                                || change.cause() == Cause.LEADER_SILENT);
                long leaderlessMs =
                        fell ? Objects.requireNonNullElse(change.leaderlessMs(), 0L) : 0;
                signs.add(new Sign(timeMs - leaderlessMs, fell ? Role.DOWN : Role.FOLLOWER, true));
            }
        }
    }

    private void readObservations() {
        state.outages().roles().stream()
                .filter(seen -> seen.node().equals(name))
                .forEach(seen -> add(seen.timeMs(), seen.role()));

        Long polledMs = state.polledMs();
        if (polledMs == null) {
            return;
        }
        Role now = Role.of(node, !state.isSilent());
        Long sinceMs = now == Role.DOWN ? downSinceMs() : null;
        if (sinceMs != null) {
            add(sinceMs, Role.DOWN);
        }
        // The latest poll has the last word, whatever a journal's clock says.
        signs.replaceAll(
                sign -> new Sign(Math.min(sign.timeMs, polledMs), sign.role, sign.deposes));
        add(polledMs, now);
    }

    /** If nobody has heard the node, it has been down for as long as the others have noticed. */
    private @Nullable Long downSinceMs() {
        if (node.heardMs() != null) {
            return node.heardMs();
        }
        Long leaderlessMs = state.leaderlessMs();
        if (state.polled() != null && state.polled().leader() == null) {
            return leaderlessMs == null ? null : (Long) (state.nowMs() - leaderlessMs);
        }
        List<LeaderChange> changes = state.changes();
        return changes.isEmpty() ? null : (Long) changes.get(changes.size() - 1).timeMs();
    }

    private List<Role.Change> changes() {
        signs.sort(Comparator.comparingLong(Sign::timeMs));
        List<Role.Change> changes = new ArrayList<>();
        Role role = Role.UNKNOWN;
        for (Sign sign : signs) {
            if (sign.role != role && (!sign.deposes || role == Role.LEADER)) {
                role = sign.role;
                changes.add(new Role.Change(name, sign.timeMs, role));
            }
        }
        return changes;
    }
}
