package io.raftctl.cluster.timeline;

import io.raftctl.cluster.timeline.NodeIntervals.Fault;
import io.raftctl.cluster.timeline.OutageFactor.Kind;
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
 * Works out when and how one leader was lost. The evidence is the nodes' <i>journals</i>: the lists
 * of events, such as votes and restarts, that each node records. The time of the loss is called its
 * <i>date</i>. The list of elections, the outages and the dashboard all take the date from here, so
 * that they agree.
 *
 * <p>Each node measures on its monotonic clock how long it has no leader, and records that
 * <i>measurement</i> when it finds the next one. Normally the date is the time of the next election
 * minus the shortest measurement. Without a measurement, the date is when the leader recorded its
 * own <i>end</i> (that it stepped down or was shutting down), or when a voter last heard from a
 * leader whose process it then found dead. Otherwise the date is unknown.
 *
 * <p>A node is <i>paused</i> while its process does not run, as in a long garbage collection. When
 * it <i>wakes</i>, it reads the messages that have waited in its sockets. It may then believe that
 * the leader was alive a moment ago, although those messages are old.
 */
final class LeaderLoss {
    /**
     * How long after waking from a pause a node may take to record the pause and react to it, for
     * example by stepping down. It also serves as the tolerance when times from different nodes are
     * compared.
     */
    static final long WAKING_MS = 2000;

    final WonElection former;
    final Set<String> voters;

    /**
     * For each voter that has lost contact with the leader, when it last heard from the leader. A
     * voter that hears from the leader again is removed.
     */
    private final Map<String, Long> contacts = new HashMap<>();

    /**
     * The voters that last heard from the leader just after waking from a pause. The message may
     * have waited in a socket throughout the pause. So for these voters, {@link #contacts} has the
     * time at which the pause began, and not the time at which they read the message.
     */
    private final Set<String> woken = new HashSet<>();

    /**
     * Each node's own measurement of how many ms it had no leader, from losing this leader until
     * finding the next. Only the lost leader and the voters that followed it are included.
     */
    private final Map<String, Long> measured = new HashMap<>();

    private final AlignedJournals journals;
    private final @Nullable WonElection next;
    private final @Nullable Long dateMs;
    private final List<NodeEvent> reports = new ArrayList<>();
    private @Nullable NodeEvent quorumLost;
    private @Nullable NodeEvent end;
    private @Nullable Long goneMs;
    private long aliveMs;

    /** The newest configuration that another node recorded in the leader's term. */
    private @Nullable NodeEvent configuration;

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

    /**
     * Returns whether the node's measurement of its time without a leader may be used to work out
     * when the leader was lost. That is true for the voters and for the leader itself. It is false
     * for a learner: the leader commits without waiting for learners, so its messages may reach one
     * much later than they were sent.
     */
    private boolean isWitness(String node) {
        return voters.contains(node) || node.equals(former.leader());
    }

    private void readMeasurement(String node, WonElection election) {
        NodeEvent found = election.events().first(e -> e.node().equals(node) && findsLeader(e));
        // Ignore a node that may have been on the old leader's side of a network split. The signs
        // are that the node did not vote for the winner, and that the old leader stepped down only
        // when it saw the newer term. Such a node may have followed the old leader until after the
        // election, so its measurement would be too short.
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
            configuration = configuration == null ? e : JournalCoverage.newer(configuration, e);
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
            // The leadership has certainly ended in two cases: the voter has found that the
            // leader's process has exited, or the leader was removed from the voters and handed
            // over to the candidate in this event.
            boolean gone = e.isLeaderGone() || isRemoved() && e.isTransfer();
            goneMs = gone ? (Long) (e.timeMs() - silentMs) : goneMs;
        }
    }

    private long electedMs() {
        return former.timeMs() - journals.ahead(former.leader());
    }

    /** Returns the time at which the leader was lost, or null if the journals do not show it. */
    private @Nullable Long date() {
        Long recordedMs = recordedMs();
        Long ms = next == null || next.skipsLeaderSince(former) ? null : leaderlessMs(next);
        if (next == null || ms == null) {
            return recordedMs;
        }
        // heardMs is when a node last heard from the leader. But a message can arrive long after
        // its sender has stopped leading. So prefer recordedMs, the time at which an event shows
        // the leadership to have ended, if that is clearly earlier. The exception is a leader that
        // handed over to the next one, for which heardMs is always used.
        long heardMs = next.timeMs() - ms;
        boolean handedOver = isTransfer() && end != null && "handed_over".equals(end.reason());
        return recordedMs != null && !handedOver && recordedMs + WAKING_MS < heardMs
                ? recordedMs
                : (Long) heardMs;
    }

    /**
     * Returns how many ms the cluster had no leader before {@code election}, or null if unknown.
     * There are two sources. The preferred one is {@link WonElection#waitedMs()}, which gives only
     * short times. It normally comes from the winner's description of the election in the Raft log,
     * and so does not depend on which nodes' journals are available. The second source,
     * {@link #measuredMs}, is used if the first has no value. It is also used if it gives at least
     * {@link Outage#SHORTEST_MS} and the winner is among the nodes that measured.
     */
    private @Nullable Long leaderlessMs(WonElection election) {
        Long measuredMs = measuredMs(election);
        Long promptMs = election.waitedMs(this::isFresh);
        boolean isLong = measuredMs != null
                && measuredMs >= Outage.SHORTEST_MS
                && measured.containsKey(election.leader());
        return promptMs == null || isLong ? measuredMs : promptMs;
    }

    /**
     * Returns the shortest time that any node measured without a leader. Returns null if the
     * measurements cannot be trusted, which is so in three cases:
     *
     * <ul>
     *   <li>None of the nodes that measured voted for the winner.
     *   <li>The old leader made no measurement, and is known to have gone on leading after the
     *       nodes that measured had lost contact with it.
     *   <li>The old leader won again, and its journal does not show when its previous term ended.
     * </ul>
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
     * Returns whether the date of the loss is only a lower bound, so that the leader may really
     * have been lost later. That is the case if three conditions hold. All nodes that measured
     * their time without a leader were paused at the date, so they would have missed the leader's
     * later messages. A majority of the voters was not paused, so the leader may have gone on
     * leading them. And the leader's own journal does not show when it stopped leading.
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

    /**
     * Returns the latest time at which a voter was shut down while it still followed this leader,
     * or 0 if none was. The leader was still leading at about that time.
     */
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

    /**
     * Returns whether a voter's last contact with a leader shows when the lost leader was last
     * alive. For that, the message must have come from the lost leader, and must not have waited in
     * a socket while the voter was paused.
     */
    private boolean isFresh(WonElection.Contact contact) {
        return former.leader().equals(contact.leader()) && !woken.contains(contact.node());
    }

    /**
     * Returns the time of the loss as given directly by an event, without using the nodes'
     * measurements of their time without a leader. It is when the leader stepped down, was shut
     * down, was paused or was removed. If a voter found that the leader's process had exited, it
     * can also be that voter's last contact with the leader. Returns null if no event gives a time.
     */
    private @Nullable Long recordedMs() {
        if (end == null && next != null && contacts.isEmpty()) {
            // No node has recorded the loss, but another leader followed. This happens if the
            // leader was removed from the cluster: it stepped down as soon as its removal was
            // committed, and raftctl does not have the journal of a former member. So return the
            // time of the removal, which is null if there was none.
            return removedMs();
        }
        Long ms = end == null || end.is(EventType.STARTED)
                ? goneMs
                : Objects.requireNonNullElse(pausedAt(), end.timeMs());
        boolean aligned = next != null && next.votes().contains(former.leader());
        return ms == null || aligned ? ms : (Long) afterLastContact(ms);
    }

    /**
     * Corrects {@code leaderMs}, a time from the leader's own clock, in case that clock is behind.
     * Returns the later of {@code leaderMs} and the last time at which a node that voted for the
     * next leader heard from this leader. This leader was still leading when that node heard from
     * it, so it cannot have been lost earlier.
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
     * Returns when a pause of the node began, if the node was paused at {@code timeMs} or had woken
     * at most {@link #WAKING_MS} before. Otherwise it returns null.
     */
    private @Nullable Long pauseBefore(String node, long timeMs) {
        return journals.faults(node, timeMs - WAKING_MS, timeMs).stream()
                .filter(fault -> fault.kind() == Kind.PAUSED && fault.fromMs() < timeMs)
                .map(Fault::fromMs)
                .findFirst()
                .orElse(null);
    }

    private @Nullable Long pausedAt() {
        return end == null || !end.is(EventType.STEPPED_DOWN)
                ? null
                : pauseBefore(former.leader(), end.timeMs());
    }

    /** Returns whether the voters have taken the leader out of their configuration. */
    boolean isRemoved() {
        return removedMs() != null;
    }

    private @Nullable Long removedMs() {
        return configuration == null
                        || configuration.isJoint()
                        || configuration.voters().contains(former.leader())
                ? null
                : (Long) configuration.timeMs();
    }

    boolean isDated() {
        return dateMs != null && !isOnlyABound();
    }

    boolean isTransfer() {
        return next != null && next.isTransfer();
    }

    /**
     * Returns when the leader was lost. If that is unknown, it returns the last time at which the
     * leader is known to have been alive.
     */
    long timeMs() {
        if (dateMs != null) {
            return dateMs;
        }
        return contacts.values().stream().reduce(aliveMs, Math::max);
    }

    /** Returns the period in which this leader led, from its election to its loss. */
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

    /**
     * Returns the approximate time at which the leader could last commit. That can be earlier than
     * {@link #timeMs}, because a leader notices that it has lost its quorum only after an election
     * timeout.
     */
    long lastCommitMs() {
        return quorumLost == null || reports.isEmpty()
                ? timeMs()
                : Math.min(
                        timeMs(),
                        afterLastContact(quorumLost.timeMs())
                                - reports.getFirst().electionTimeoutMs());
    }

    /**
     * Returns whether the leader was certainly lost. Any of three things proves that: the time of
     * the loss is known; or the leader's journal shows that it stepped down, stopped or restarted;
     * or so many voters have lost contact with it that the rest are not a majority.
     */
    boolean isCertain() {
        return isDated()
                || end != null
                || voters.size() - contacts.size() < Voters.majority(voters.size());
    }

    /** Returns the voters that have lost contact with the leader. */
    Set<String> missedBy() {
        return contacts.keySet();
    }

    /**
     * Returns what happened to the leader itself to end its leadership, such as DOWN, STOPPED or
     * PAUSED. The result is SILENT if it stopped answering for an unknown reason. Returns null if
     * the journals show nothing wrong with the leader, for example because it handed over, or
     * because its followers failed.
     */
    @Nullable
    Kind fate() {
        if (wasStoppingAlready()) {
            return Kind.STOPPED;
        }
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
        return pausedAt() == null ? null : Kind.PAUSED;
    }

    /**
     * Returns whether the leader had begun to shut down before its term, and left without stepping
     * down. That happens if it is stopped together with the leader that hands over to it.
     */
    boolean wasStoppingAlready() {
        return (end == null || end.is(EventType.STARTED))
                && journals.faults(former.leader(), timeMs(), timeMs() + WAKING_MS).stream()
                        .anyMatch(fault -> fault.kind() == Kind.STOPPED && fault.toMs() > timeMs());
    }

    /**
     * Returns whether the leader was already not a voter when it was elected: it is not among the
     * voters of its term, and no removal during that term is recorded. Such a node is elected only
     * to commit the configuration that removes it, and then steps down. So its departure is not a
     * failure.
     */
    private boolean hadToLeave() {
        return !isRemoved() && !voters.contains(former.leader());
    }

    /**
     * Returns whether the lost leader was a candidate for a later term within a few seconds of
     * losing its leadership. That shows that its process was still running.
     */
    private boolean campaignedAtOnce() {
        return journals.after(former.term())
                .filter(e -> former.leader().equals(e.candidate()))
                .map(this::sinceLoss)
                .anyMatch(ms -> ms != null && ms <= 2 * WAKING_MS);
    }

    /**
     * Returns how many ms after the loss of the leader an event happened, or null if unknown. The
     * event's timestamp is used if its node's clock can be compared with the others. If not, the
     * event may say for how long its node had not heard from this leader, and that duration is
     * returned.
     */
    private @Nullable Long sinceLoss(NodeEvent e) {
        if (journals.has(e)) {
            return journals.timeMs(e) - timeMs();
        }
        return former.leader().equals(e.leader()) ? e.silentMs() : null;
    }

    /**
     * Returns the voters that stopped answering the leader, and so made it lose its quorum. The
     * list is empty if the leader did not record a lost quorum, or if it had a fault of its own,
     * such as a pause.
     */
    List<String> silent() {
        return quorumLost == null || fate() != null ? List.of() : quorumLost.silent();
    }

    /**
     * Returns the voters that had already stopped answering the leader while it could still commit.
     */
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
