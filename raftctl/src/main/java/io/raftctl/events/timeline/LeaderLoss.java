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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * When and how a leader was lost. Elections, outages and the dashboard all use this one date.
 *
 * <p>A leader is lost as soon as its own journal ends its leadership, a voter finds that its
 * process has exited, too few voters hear it, or those who promptly replace it stop hearing it. If
 * the journals show none of these, the date is unknown.
 */
final class LeaderLoss {
    /** A leader that wakes up steps down and records its pause within this time. */
    static final long WAKING_MS = 2000;

    final Election former;
    final Set<String> voters;

    /** When each voter last heard from the leader, unless it has heard from it again. */
    private final Map<String, Long> contacts = new HashMap<>();

    /** The voters whose last contact may be an old message, which they read as they woke up. */
    private final Set<String> woken = new HashSet<>();

    private final AlignedJournals journals;
    private final @Nullable Election next;
    private final @Nullable Long dateMs;
    private final List<NodeEvent> reports = new ArrayList<>();
    private @Nullable NodeEvent quorumLost;
    private @Nullable NodeEvent end;
    private @Nullable Long goneMs;
    private long aliveMs;
    private @Nullable Long removedMs;

    LeaderLoss(
            Election former,
            @Nullable Election next,
            Set<String> voters,
            AlignedJournals journals) {
        this.former = former;
        this.next = next;
        this.voters = voters;
        this.journals = journals;
        aliveMs = former.timeMs() - journals.ahead(former.leader());
        for (NodeEvent e : journals.events()) {
            if (!e.node().equals(former.leader())) {
                readVoter(e);
            } else if (end == null && e.term() == former.term()) {
                readLeader(e);
            }
        }
        allowForPauses();
        dateMs = date();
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
        } else if (misses
                && silentMs != null
                && e.timeMs() - silentMs
                        >= former.timeMs() - journals.ahead(former.leader()) - WAKING_MS) {
            contacts.put(e.node(), e.timeMs() - silentMs);
            // A removed leader hands over as it leaves.
            boolean gone = e.isLeaderGone() || isRemoved() && e.isTransfer();
            goneMs = gone ? (Long) (e.timeMs() - silentMs) : goneMs;
        }
    }

    /** Returns the date of the loss, or null if the journals do not decide it. */
    private @Nullable Long date() {
        Long provenMs = earliestProof();
        Long waitedMs = next == null ? null : next.waitedMs(each -> !isWithOlderLeader(each));
        if (next == null
                || waitedMs == null
                || next.skipsLeaderSince(former)
                || !isTransfer() && next.votes().stream().anyMatch(woken::contains)) {
            return provenMs;
        }
        long heardMs = next.timeMs() - waitedMs;
        // A leader that is told to stop leads on while it hands over, unless that takes long.
        long graceMs = isTransfer() ? WAKING_MS : 0;
        return provenMs != null && provenMs + graceMs < heardMs ? provenMs : (Long) heardMs;
    }

    /** A voter that slept through this leader's term wakes up to its predecessor's messages. */
    private boolean isWithOlderLeader(Election.Contact contact) {
        if (former.leader().equals(contact.leader())) {
            return false;
        }
        long readMs =
                contact.source().happenedMs() - journals.ahead(contact.node()) - contact.silentMs();
        return contact.source().term() == former.term() + 1
                || pausesBefore(contact.node(), readMs).findAny().isPresent();
    }

    /** Returns the earliest of the times by which the leader was certainly lost, or null. */
    private @Nullable Long earliestProof() {
        List<Long> times = new ArrayList<>();
        if (end != null && !end.is(EventType.STARTED)) {
            // A leader that hands over steps down only because its successor campaigns.
            if (!mayHavePaused() && !(isTransfer() && "handed_over".equals(end.reason()))) {
                long ownMs = Objects.requireNonNullElse(pausedAt(), end.timeMs());
                times.add(afterLastContact(ownMs));
                if (next != null && next.votes().contains(former.leader())) {
                    // Its vote has aligned its clock, so any later contact was an old message.
                    times.add(ownMs + AlignedJournals.SKEW_MS);
                }
            }
        } else if (end != null && (!reports.isEmpty() || journals.reportedQuorumBefore(end))) {
            // The leader crashed. A voter that it still heard from has noticed when.
            List<String> silent = silentAt(Long.MAX_VALUE);
            contacts.entrySet().stream()
                    .filter(contact -> !silent.contains(contact.getKey()))
                    .map(Map.Entry::getValue)
                    .max(Long::compare)
                    .ifPresent(times::add);
        }
        if (goneMs != null) {
            times.add(afterLastContact(goneMs));
        }
        contacts.values().stream()
                .sorted()
                .skip(voters.size() - Voters.majority(voters.size()))
                .findFirst()
                .ifPresent(times::add);
        // A removed leader has taken its journal along, and left as soon as that was committed.
        return times.stream()
                .min(Long::compare)
                .orElse(end == null && next != null && contacts.isEmpty() ? removedMs : null);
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

    /**
     * Moves each contact back to the start of a pause in which that message may have waited, unless
     * a node that was awake, or the leader's journal, shows that it led after that pause.
     */
    private void allowForPauses() {
        long electedMs = former.timeMs() - journals.ahead(former.leader());
        Map<String, Fault> pauses = new HashMap<>();
        contacts.forEach((voter, heardMs) ->
                pausesBefore(voter, heardMs).forEach(pause -> pauses.put(voter, pause)));
        long ledMs = contacts.entrySet().stream()
                .filter(contact -> !pauses.containsKey(contact.getKey()))
                .mapToLong(Map.Entry::getValue)
                .reduce(end != null && end.is(EventType.STARTED) ? aliveMs : electedMs, Math::max);
        pauses.forEach((voter, pause) -> {
            if (Math.max(ledMs, lastChangeMs()) <= pause.toMs()) {
                contacts.put(voter, Math.max(electedMs, pause.fromMs()));
                woken.add(voter);
            }
        });
    }

    /** Returns the pauses in which a message that the node read at this time may have waited. */
    private Stream<Fault> pausesBefore(String node, long readMs) {
        return journals.faults(node, readMs - WAKING_MS, readMs).stream()
                .filter(fault -> fault.kind() == Kind.PAUSED && fault.fromMs() < readMs);
    }

    /**
     * Returns when a node last got a configuration that cannot have waited for it, or 0. The end of
     * a change cannot if it took that node's answer to the beginning.
     */
    private long lastChangeMs() {
        boolean needsAll = Voters.majority(voters.size()) == voters.size();
        Map<String, Long> jointMs = new HashMap<>();
        long lastMs = 0;
        for (NodeEvent e : journals.events()) {
            if (e.is(EventType.CONFIG_CHANGED) && e.term() == former.term()) {
                long answeredMs = needsAll && voters.contains(e.node())
                        ? jointMs.getOrDefault(e.node(), 0L)
                        : 0;
                if (pausesBefore(e.node(), e.timeMs())
                        .allMatch(pause -> pause.toMs() <= answeredMs)) {
                    lastMs = Math.max(lastMs, e.timeMs());
                }
                if (e.isJoint()) {
                    jointMs.put(e.node(), e.timeMs());
                }
            }
        }
        return lastMs;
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
                : journals.faults(former.leader(), end.timeMs() - WAKING_MS, end.timeMs()).stream()
                        .filter(fault -> fault.kind() == Kind.PAUSED)
                        .map(Fault::fromMs)
                        .findFirst()
                        .orElse(null);
    }

    /** Returns whether the voters have taken the leader out of their configuration. */
    boolean isRemoved() {
        return removedMs != null;
    }

    boolean isDated() {
        return dateMs != null;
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
        return isDated() || end != null;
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
