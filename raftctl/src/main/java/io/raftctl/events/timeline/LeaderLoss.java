package io.raftctl.events.timeline;

import static java.util.Objects.requireNonNull;

import io.raftctl.events.timeline.OutageFactor.Kind;
import io.raftd.names.EventType;
import io.raftd.quorum.Voters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Works out when a leader stopped leading a quorum, from its own journal and those of its voters.
 */
final class LeaderLoss {
    /** A leader that wakes up steps down and records its pause within this time. */
    static final long WAKING_MS = 2000;

    final LeaderChange former;
    final Set<String> voters;

    /** When each voter last heard from the leader, unless it has heard from it again. */
    private final Map<String, Long> contacts = new HashMap<>();

    /** The last pause of each voter. */
    private final Map<String, NodeEvent> pauses = new HashMap<>();

    private final Testimony testimony;
    private final @Nullable LeaderChange next;
    private final List<NodeEvent> reports = new ArrayList<>();
    private @Nullable NodeEvent quorumLost;
    private @Nullable NodeEvent end;
    private @Nullable Long goneMs;
    private @Nullable Long exactMs;
    private long aliveMs;
    private boolean removed;

    LeaderLoss(
            LeaderChange former,
            @Nullable LeaderChange next,
            Set<String> voters,
            Testimony testimony) {
        this.former = former;
        this.next = next;
        this.voters = voters;
        this.testimony = testimony;
        aliveMs = former.timeMs() - testimony.ahead(former.leader());
        for (NodeEvent e : testimony.events()) {
            if (!e.node().equals(former.leader())) {
                readVoter(e);
            } else if (end == null && e.term() == former.term()) {
                readLeader(e);
            }
        }
        settle();
    }

    private void readLeader(NodeEvent e) {
        aliveMs = e.is(EventType.STARTED) ? aliveMs : e.timeMs();
        switch (e.kind()) {
            case QUORUM_CHANGED -> reports.add(e);
            case QUORUM_LOST -> quorumLost = e;
            case STEPPED_DOWN, STOPPING, STARTED -> end = e;
            default -> {}
        }
    }

    private void readVoter(NodeEvent e) {
        if (e.is(EventType.PAUSED) && (next == null || e.term() < next.term())) {
            pauses.put(e.node(), e);
        }
        if (e.is(EventType.CONFIG_CHANGED) && e.term() == former.term()) {
            removed = !e.isJoint() && !e.voters().contains(former.leader());
        }
        if (!former.leader().equals(e.leader()) || !voters.contains(e.node())) {
            return;
        }
        Long silentMs = e.silentMs();
        boolean misses =
                e.is(EventType.ELECTION_TIMEOUT) && (next == null || e.term() < next.term())
                        || e.term() > former.term()
                                && (e.is(EventType.VOTE_REQUESTED) || e.isGranted());
        if (e.is(EventType.LEADER_CHANGED) && e.term() == former.term()) {
            contacts.remove(e.node());
        } else if (misses
                && silentMs != null
                && e.timeMs() - silentMs
                        >= former.timeMs() - testimony.ahead(former.leader()) - WAKING_MS) {
            contacts.put(e.node(), e.timeMs() - silentMs);
            goneMs = e.isLeaderGone() ? (Long) (e.timeMs() - silentMs) : goneMs;
        }
    }

    /** Takes the earliest of the times by which the leader was certainly lost. */
    private void settle() {
        List<Long> times = new ArrayList<>();
        if (mayHavePaused()) {
            aliveMs = Collections.max(contacts.values());
        } else if (end != null && !end.is(EventType.STARTED)) {
            times.add(afterLastContact(Objects.requireNonNullElse(pausedAt(), end.timeMs())));
        } else if (end != null && (!reports.isEmpty() || testimony.reportedQuorumBefore(end))) {
            // The leader crashed. A voter that it still heard from has noticed when.
            List<String> silent = silentAt(Long.MAX_VALUE);
            contacts.entrySet().stream()
                    .filter(contact -> !silent.contains(contact.getKey()))
                    .map(Map.Entry::getValue)
                    .max(Long::compare)
                    .ifPresent(times::add);
        }
        if (goneMs != null) {
            times.add(goneMs);
        }
        contacts.values().stream()
                .sorted()
                .skip(voters.size() - Voters.majority(voters.size()))
                .findFirst()
                .ifPresent(times::add);
        exactMs = times.stream().min(Long::compare).orElse(null);
    }

    /**
     * The leader's clock may be behind, but it still led when its successor's voters last heard it.
     */
    private long afterLastContact(long leaderMs) {
        return next == null
                ? leaderMs
                : next.votes().stream()
                        .filter(contacts::containsKey)
                        .map(this::earliestSent)
                        .reduce(leaderMs, Math::max);
    }

    /** What a voter reads as it wakes up may have waited for it since its pause began. */
    private long earliestSent(String voter) {
        long heardMs = requireNonNull(contacts.get(voter));
        NodeEvent pause = pauses.get(voter);
        return pause != null && heardMs <= pause.timeMs() + WAKING_MS
                ? Math.min(heardMs, pause.timeMs() - pause.pausedMs())
                : heardMs;
    }

    /** An older leader records no pause, but steps down long after its voters last heard it. */
    private boolean mayHavePaused() {
        return reports.isEmpty()
                && end != null
                && end.is(EventType.STEPPED_DOWN)
                && !contacts.isEmpty()
                && end.timeMs() - Collections.max(contacts.values()) > Outage.SHORTEST_MS;
    }

    private @Nullable Long pausedAt() {
        return end == null || !end.is(EventType.STEPPED_DOWN)
                ? null
                : testimony
                        .troubles(former.leader(), end.timeMs() - WAKING_MS, end.timeMs())
                        .stream()
                        .filter(trouble -> trouble.kind() == Kind.PAUSED)
                        .map(Witness.Trouble::fromMs)
                        .findFirst()
                        .orElse(null);
    }

    boolean isExact() {
        return exactMs != null;
    }

    /** Returns when the leader was lost, or else its last sign of life. */
    long timeMs() {
        return exactMs != null ? exactMs : contacts.values().stream().reduce(aliveMs, Math::max);
    }

    /** Returns when commits stopped. A leader outlives its quorum by an election timeout. */
    long lastCommitMs() {
        return quorumLost == null || reports.isEmpty()
                ? timeMs()
                : Math.min(
                        timeMs(),
                        afterLastContact(quorumLost.timeMs())
                                - reports.get(0).electionTimeoutMs());
    }

    /** Returns whether the leader's journal, or enough of the voters', shows the loss. */
    boolean isCertain() {
        return isExact() || end != null;
    }

    /** Returns the voters that have lost contact with the leader. */
    Set<String> missedBy() {
        return contacts.keySet();
    }

    /** Returns what happened to the leader itself, or null if nothing shows a fault of its own. */
    @Nullable
    Kind fate() {
        if (end == null && removed && goneMs != null) {
            return Kind.REMOVED;
        }
        if (end == null) {
            return goneMs != null
                    ? Kind.DOWN
                    : contacts.isEmpty() || campaignedAtOnce() ? null : Kind.SILENT;
        }
        if (end.is(EventType.STARTED)) {
            return Kind.DOWN;
        }
        if (end.is(EventType.STOPPING)) {
            return Kind.STOPPED;
        }
        if (pausedAt() != null) {
            return Kind.PAUSED;
        }
        return mayHavePaused() ? Kind.SILENT : null;
    }

    /** A leader whose journal is missing still ran if it soon asked for pre-votes. */
    private boolean campaignedAtOnce() {
        long untilMs = timeMs() + 2 * WAKING_MS;
        return testimony.events().stream()
                .anyMatch(e -> e.term() > former.term()
                        && former.leader().equals(e.candidate())
                        && e.timeMs() <= untilMs);
    }

    /** Returns the voters whose silence made a running leader step down. */
    List<String> silent() {
        return quorumLost == null || fate() != null ? List.of() : quorumLost.silent();
    }

    /** Returns the voters that were already silent while the leader still had a quorum. */
    List<String> silentBefore() {
        return silentAt(lastCommitMs());
    }

    private List<String> silentAt(long timeMs) {
        return reports.stream()
                .filter(report -> report.timeMs() <= timeMs)
                .reduce((first, second) -> second)
                .map(report -> report.silent())
                .orElse(List.of());
    }
}
