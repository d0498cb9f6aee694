package io.raftctl.events.timeline;

import io.raftctl.events.timeline.NodeIntervals.Fault;
import io.raftctl.events.timeline.OutageFactor.Kind;
import io.raftd.names.EventType;
import io.raftd.quorum.Voters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * When and how a leader was lost. Elections, outages and the dashboard all use this one date.
 *
 * <p>The nodes measure how long they had no leader, and the shortest measurement dates the loss.
 * Without one, the date is when the leader recorded its end, or a voter found that its process had
 * exited. Otherwise it is unknown.
 */
final class LeaderLoss {
    /** A leader that wakes up steps down and records its pause within this time. */
    static final long WAKING_MS = 2000;

    final WonElection former;
    final Set<String> voters;

    /** When each voter last heard from the leader, unless it has heard from it again. */
    private final Map<String, Long> contacts = new HashMap<>();

    /** The voters whose last contact may be an old message, which they read as they woke up. */
    private final Set<String> woken = new HashSet<>();

    /** How long each node that knew this leader was without one, until it found the next. */
    private final Map<String, Long> measured = new HashMap<>();

    private final AlignedJournals journals;
    private final @Nullable WonElection next;
    private final @Nullable Long dateMs;
    private final List<NodeEvent> reports = new ArrayList<>();
    private @Nullable NodeEvent quorumLost;
    private @Nullable NodeEvent end;
    private @Nullable Long goneMs;
    private long aliveMs;
    private @Nullable Long removedMs;

    LeaderLoss(
            WonElection former,
            @Nullable WonElection next,
            Set<String> voters,
            AlignedJournals journals) {
        this.former = former;
        this.next = next;
        this.voters = voters;
        this.journals = journals;
        aliveMs = electedMs();
        for (NodeEvent e : journals.events()) {
            if (!e.node().equals(former.leader())) {
                readVoter(e);
            } else if (end == null && e.term() == former.term()) {
                readLeader(e);
            }
        }

        if (next != null) {
            former.events()
                    .all(e -> findsLeader(e) && isWitness(e.node()))
                    .forEach(e -> readMeasurement(e.node(), next));
        }
        dateMs = date();
    }

    private static boolean findsLeader(NodeEvent e) {
        return e.is(EventType.LEADER_CHANGED) && e.leader() != null;
    }

    /** A learner is no witness. No quorum waits for it, so its messages may be long delayed. */
    private boolean isWitness(String node) {
        return voters.contains(node) || node.equals(former.leader());
    }

    private void readMeasurement(String node, WonElection election) {
        NodeEvent found = election.events().first(e -> e.node().equals(node) && findsLeader(e));
        // Behind a split, a leader and its followers may go on until after the election.
        boolean ledOn = end != null
                && "newer_term".equals(end.reason())
                && !election.votes().contains(node);
        if (!ledOn && found != null && found.leaderlessMs() != null) {
            measured.put(node, found.leaderlessMs());
        }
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
        if (e.is(EventType.CONFIG_CHANGED) && e.term() == former.term()) {
            removedMs = !e.isJoint() && !e.voters().contains(former.leader())
                    ? (Long) e.timeMs()
                    : null;
        }
        if (!former.leader().equals(e.leader()) || !voters.contains(e.node())) {
            return;
        }
        Long silentMs = e.silentMs();
        boolean misses = e.is(EventType.ELECTION_TIMEOUT)
                        && (next == null || e.term() < next.term())
                || e.term() > former.term() && (e.is(EventType.VOTE_REQUESTED) || e.isGranted());
        if (e.is(EventType.LEADER_CHANGED) && e.term() == former.term()) {
            Long mistakenMs = contacts.remove(e.node());
            goneMs = Objects.equals(goneMs, mistakenMs) ? null : goneMs;
            woken.remove(e.node());
        } else if (misses && silentMs != null && e.timeMs() - silentMs >= electedMs() - WAKING_MS) {
            contacts.put(e.node(), e.timeMs() - silentMs);
            Long pausedMs = pauseBefore(e.node(), e.timeMs() - silentMs);
            if (pausedMs != null) {
                contacts.put(e.node(), Math.max(electedMs(), pausedMs));
                woken.add(e.node());
            }
            // A removed leader hands over as it leaves.
            boolean gone = e.isLeaderGone() || isRemoved() && e.isTransfer();
            goneMs = gone ? (Long) (e.timeMs() - silentMs) : goneMs;
        }
    }

    private long electedMs() {
        return former.timeMs() - journals.ahead(former.leader());
    }

    /** Returns the date of the loss, or null if the journals do not decide it. */
    private @Nullable Long date() {
        Long recordedMs = recordedMs();
        Long ms = next == null || next.skipsLeaderSince(former) ? null : leaderlessMs(next);
        if (next == null || ms == null) {
            return recordedMs;
        }
        // A message can arrive long after its sender has stopped leading.
        long heardMs = next.timeMs() - ms;
        boolean handedOver = isTransfer() && end != null && "handed_over".equals(end.reason());
        return recordedMs != null && !handedOver && recordedMs + WAKING_MS < heardMs
                ? recordedMs
                : (Long) heardMs;
    }

    /** Returns the time without a leader. A short one is in the log, so all nodes show the same. */
    private @Nullable Long leaderlessMs(WonElection election) {
        Long measuredMs = measuredMs(election);
        Long promptMs = election.waitedMs(this::isFresh);
        boolean isLong = measuredMs != null
                && measuredMs >= Outage.SHORTEST_MS
                && measured.containsKey(election.leader());
        return promptMs == null || isLong ? measuredMs : promptMs;
    }

    /**
     * Returns the shortest time that a node had no leader. Returns null if none took part in the
     * election, or if the leader is known to have gone on without them. The same holds if the
     * leader won again, and its journal does not tell for how long it had gone on.
     */
    private @Nullable Long measuredMs(WonElection election) {
        if (Collections.disjoint(measured.keySet(), election.votes())) {
            return null;
        }
        long ms = Collections.min(measured.values());
        long ledMs = contacts.values().stream().reduce(followedMs(), Math::max);
        boolean outlived = !measured.containsKey(former.leader())
                && (silentAt(Long.MAX_VALUE).containsAll(measured.keySet())
                        || ledMs > election.timeMs() - ms + Outage.SHORTEST_MS);
        boolean reelectedUnseen = end == null && election.leader().equals(former.leader());
        return outlived || reelectedUnseen ? null : (Long) ms;
    }

    /**
     * Returns whether the date is only the start of its witnesses' pause, through which the leader
     * may have gone on with the other voters. Only the leader's journal could tell.
     */
    boolean isOnlyABound() {
        Long ms = dateMs;
        return ms != null
                && end == null
                && !measured.isEmpty()
                && voters.stream().filter(node -> !wasPausedAt(node, ms)).count()
                        >= Voters.majority(voters.size())
                && measured.keySet().stream().allMatch(node -> wasPausedAt(node, ms));
    }

    private boolean wasPausedAt(String node, long ms) {
        return pauseBefore(node, ms + WAKING_MS) != null;
    }

    /** Returns when a voter was last stopped while it still followed this leader, or 0. */
    private long followedMs() {
        Set<String> following = new HashSet<>();
        long lastMs = 0;
        for (NodeEvent e : journals.events()) {
            if (findsLeader(e) && e.term() == former.term() && voters.contains(e.node())) {
                following.add(e.node());
            } else if (e.is(EventType.LEADER_CHANGED) || e.is(EventType.STARTED)) {
                following.remove(e.node());
            } else if (e.is(EventType.STOPPING)
                    && following.contains(e.node())
                    && pauseBefore(e.node(), e.timeMs()) == null) {
                lastMs = Math.max(lastMs, e.timeMs());
            }
        }
        return lastMs;
    }

    /** Returns whether a voter's last message came from this leader, and had not waited. */
    private boolean isFresh(WonElection.Contact contact) {
        return former.leader().equals(contact.leader()) && !woken.contains(contact.node());
    }

    /** Returns when the leader recorded its end or was found to have exited, or null. */
    private @Nullable Long recordedMs() {
        if (end == null && next != null && contacts.isEmpty()) {
            // A removed leader takes its journal along, and leaves as soon as that is committed.
            return removedMs;
        }
        Long ms = end == null || end.is(EventType.STARTED) || mayHavePaused()
                ? goneMs
                : Objects.requireNonNullElse(pausedAt(), end.timeMs());
        boolean aligned = next != null && next.votes().contains(former.leader());
        return ms == null || aligned ? ms : (Long) afterLastContact(ms);
    }

    /**
     * Moves a time up to the last contact of the next leader's voters, in case a clock is behind.
     */
    private long afterLastContact(long leaderMs) {
        return next == null
                ? leaderMs
                : next.votes().stream()
                        .filter(contacts::containsKey)
                        .map(contacts::get)
                        .reduce(leaderMs, Math::max);
    }

    /** Returns the start of a pause from which the node had just woken at this time, or null. */
    private @Nullable Long pauseBefore(String node, long timeMs) {
        return journals.faults(node, timeMs - WAKING_MS, timeMs).stream()
                .filter(fault -> fault.kind() == Kind.PAUSED && fault.fromMs() < timeMs)
                .map(Fault::fromMs)
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns whether a 1.0.0 leader, which records no pause, stepped down long after it fell
     * silent.
     */
    private boolean mayHavePaused() {
        return former.events().ofLeader(EventType.QUORUM_CHANGED) == null
                && end != null
                && end.is(EventType.STEPPED_DOWN)
                && !contacts.isEmpty()
                && end.timeMs() - Collections.max(contacts.values()) > Outage.SHORTEST_MS;
    }

    private @Nullable Long pausedAt() {
        return end == null || !end.is(EventType.STEPPED_DOWN)
                ? null
                : pauseBefore(former.leader(), end.timeMs());
    }

    /** Returns whether the voters have taken the leader out of their configuration. */
    boolean isRemoved() {
        return removedMs != null;
    }

    boolean isDated() {
        return dateMs != null && !isOnlyABound();
    }

    boolean isTransfer() {
        return next != null && next.isTransfer();
    }

    /** Returns when the leader was lost, or else its last sign of life. */
    long timeMs() {
        if (dateMs != null) {
            return dateMs;
        }
        return mayHavePaused()
                ? Collections.max(contacts.values())
                : contacts.values().stream().reduce(aliveMs, Math::max);
    }

    /** Returns the interval that this loss ends. */
    Leadership leadership() {
        boolean ended = next != null || isCertain() || !contacts.isEmpty();
        String source = contacts.entrySet().stream()
                .filter(contact -> contact.getValue() == timeMs())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(former.leader());
        return new Leadership(
                former.leader(),
                former.term(),
                former.timeMs(),
                ended ? (Long) timeMs() : null,
                next != null ? next.leader() : source,
                isDated(),
                fate() != null && !isTransfer());
    }

    /** Returns when commits stopped. A leader outlives its quorum by an election timeout. */
    long lastCommitMs() {
        return quorumLost == null || reports.isEmpty()
                ? timeMs()
                : Math.min(
                        timeMs(),
                        afterLastContact(quorumLost.timeMs()) - reports.get(0).electionTimeoutMs());
    }

    /** Returns whether the leader's journal, or enough of the voters', shows the loss. */
    boolean isCertain() {
        return isDated()
                || end != null
                || voters.size() - contacts.size() < Voters.majority(voters.size());
    }

    /** Returns the voters that have lost contact with the leader. */
    Set<String> missedBy() {
        return contacts.keySet();
    }

    /** Returns what happened to the leader itself, or null if nothing shows a fault of its own. */
    @Nullable
    Kind fate() {
        if (end == null && isRemoved() && goneMs != null) {
            return Kind.REMOVED;
        }
        if (end == null) {
            return goneMs != null
                    ? Kind.DOWN
                    : woken.containsAll(missedBy()) || campaignedAtOnce() || hadToLeave()
                            ? null
                            : Kind.SILENT;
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

    /** Returns whether the leader was no voter, and so won only to commit its own removal. */
    private boolean hadToLeave() {
        return !isRemoved() && !voters.contains(former.leader());
    }

    /** Returns whether the leader soon asked for pre-votes, which shows that it still ran. */
    private boolean campaignedAtOnce() {
        return journals.after(former.term())
                .filter(e -> former.leader().equals(e.candidate()))
                .map(this::sinceLoss)
                .anyMatch(ms -> ms != null && ms <= 2 * WAKING_MS);
    }

    /** Returns how long after the loss an event was. A voter's wait tells that without a clock. */
    private @Nullable Long sinceLoss(NodeEvent e) {
        if (journals.has(e)) {
            return journals.timeMs(e) - timeMs();
        }
        return former.leader().equals(e.leader()) ? e.silentMs() : null;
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
