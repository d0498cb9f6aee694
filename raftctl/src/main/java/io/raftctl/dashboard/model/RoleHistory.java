package io.raftctl.dashboard.model;

import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.timeline.Leadership;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftd.names.EventType;
import io.raftd.protocol.wire.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lays out which role a node had when. It led during its {@link Leadership} intervals. Its own
 * journal and the dashboard's polls fill the time between them. A dead follower records nothing, so
 * it keeps its role until the first sign that it was down.
 */
public final class RoleHistory {
    /** A sign of a role. One with {@code deposes} counts only if the node is then the leader. */
    private record Sign(long timeMs, Role role, boolean deposes) {
        Sign at(long otherMs) {
            return new Sign(otherMs, role, deposes);
        }
    }

    private final DashboardState state;
    private final NodeState node;
    private final String name;
    private final List<Sign> signs = new ArrayList<>();

    private RoleHistory(DashboardState state, NodeState node) {
        this.state = state;
        this.node = node;
        name = node.name();
    }

    /** Returns the changes of a node's role, oldest first, by this machine's clock. */
    public static List<Role.Change> of(DashboardState state, NodeState node) {
        RoleHistory history = new RoleHistory(state, node);
        history.readJournals();
        history.readObservations();
        history.readLeaderships();
        history.readLatestPoll();
        return history.changes();
    }

    private void add(long timeMs, Role role) {
        signs.add(new Sign(timeMs, role, false));
    }

    private void readJournals() {
        Long firstMs = null;
        Long listedMs = null;
        for (NodeEvent e : state.events()) {
            long timeMs = state.localMs(e.node(), e.timeMs());
            if (e.node().equals(name)) {
                firstMs = firstMs == null ? timeMs : firstMs;
                readOwn(e, timeMs, firstMs);
            } else if (listedMs == null
                    && e.is(EventType.CONFIG_CHANGED)
                    && e.voters().contains(name)) {
                listedMs = timeMs;
            }
        }
        Long sinceMs = firstMs != null ? firstMs : listedMs;
        if (sinceMs != null && signs.isEmpty()) {
            // The journal shows no change. A node led from the start only if nothing says when it
            // won.
            boolean led = state.observations().roles().stream()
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
                if (signs.isEmpty()) {
                    add(firstMs, Role.named(e.from()));
                }
                add(timeMs, Role.named(e.to()));
            }
            default -> {}
        }
    }

    private void readObservations() {
        state.observations().roles().stream()
                .filter(seen -> seen.node().equals(name))
                .forEach(seen -> add(seen.timeMs(), seen.role()));
        Long downMs = Role.of(node, !state.isSilent()) == Role.DOWN ? downSinceMs() : null;
        if (downMs != null) {
            add(Math.max(downMs, addedMs()), Role.DOWN);
        }
    }

    /** Returns when the node became a member, or 0 if the journals do not reach back that far. */
    private long addedMs() {
        long addedMs = 0;
        boolean listed = true;
        for (NodeEvent e : state.events().stream()
                .filter(each -> each.is(EventType.CONFIG_CHANGED) && !each.isJoint())
                .sorted(Comparator.comparing(
                        NodeEvent::index, Comparator.nullsFirst(Long::compare)))
                .toList()) {
            addedMs = listed ? addedMs : state.localMs(e.node(), e.timeMs());
            listed = e.voters().contains(name) || e.learners().contains(name);
        }
        return addedMs;
    }

    private void readLeaderships() {
        signs.sort(Comparator.comparingLong(Sign::timeMs));
        for (Leadership led : state.history().leaderships()) {
            long fromMs = state.localMs(led.node(), led.fromMs());
            if (!led.node().equals(name)) {
                signs.add(new Sign(fromMs, Role.FOLLOWER, true));
                continue;
            }
            add(fromMs, Role.LEADER);
            if (led.dated() && led.toMs() != null) {
                long toMs = Math.max(fromMs, state.localMs(led.clock(), led.toMs()));
                endLeadership(
                        toMs, led.failed() && !keptAnswering(toMs) ? Role.DOWN : Role.FOLLOWER);
            }
        }
    }

    /** Returns whether the polls saw it run on, as a leader does that is merely cut off. */
    private boolean keptAnswering(long fromMs) {
        Status status = node.status();
        Long polledMs = state.polledMs();
        List<Role.Change> seen = state.observations().roles().stream()
                .filter(each -> each.node().equals(name))
                .toList();
        return status != null
                && polledMs != null
                && status.getUptimeMs() > polledMs - fromMs
                && seen.stream().anyMatch(each -> each.timeMs() <= fromMs)
                && seen.stream()
                        .filter(each -> each.timeMs() > fromMs)
                        .limit(1)
                        .noneMatch(each -> each.role() == Role.DOWN);
    }

    /** Ends a leadership at its date. A poll knows only the last answer, which came earlier. */
    private void endLeadership(long toMs, Role next) {
        long ledMs = signs.stream()
                .filter(sign -> sign.role == Role.LEADER && sign.timeMs <= toMs)
                .mapToLong(Sign::timeMs)
                .max()
                .orElseThrow();
        signs.replaceAll(sign -> ledMs < sign.timeMs && sign.timeMs < toMs ? sign.at(toMs) : sign);
        signs.add(new Sign(toMs, next, true));
    }

    /** Ends the lane with the role at the latest poll, whatever a journal's clock says. */
    private void readLatestPoll() {
        Long polledMs = state.polledMs();
        if (polledMs != null) {
            signs.replaceAll(sign -> sign.at(Math.min(sign.timeMs, polledMs)));
            Role role = Role.of(node, !state.isSilent());
            String leader = state.polled() == null ? null : state.polled().leader();
            boolean deposed = role == Role.LEADER && leader != null && !leader.equals(name);
            add(polledMs, deposed ? Role.FOLLOWER : role);
        }
    }

    /** Returns when the node was last heard, or else when the leader last changed. */
    private @Nullable Long downSinceMs() {
        if (node.heardMs() != null) {
            return node.heardMs();
        }
        if (state.polled() != null && state.polled().leader() == null) {
            return state.leaderLostMs();
        }
        List<LeaderChange> changes = state.changes();
        return changes.isEmpty() ? null : (Long) changes.getLast().timeMs();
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
