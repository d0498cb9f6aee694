package io.raftctl.cluster.timeline;

import io.raftctl.cluster.timeline.LeaderChange.Cause;
import io.raftctl.cluster.timeline.OutageFactor.Kind;
import io.raftd.names.EventType;
import io.raftd.quorum.Voters;
import io.raftd.text.Phrases;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Works out what happened between one election and the next: whether there was an outage (a time in
 * which nothing could commit), how long it lasted, and which faults caused it. The <i>former</i>
 * leader won the first of the two elections, and the <i>next</i> leader won the second. The
 * evidence is the nodes' <i>journals</i>: the lists of events, such as votes and restarts, that
 * each node records with times from its own clock.
 */
final class BetweenElections {
    final WonElection former;
    final AlignedJournals journals;
    final LeaderLoss loss;

    private final @Nullable WonElection next;
    private final NavigableMap<Long, TermEvents> terms;
    private final Obstacles obstacles;

    /**
     * The faults whose end made the next election possible. For example, a node was down, was
     * started again, and then voted for the next leader.
     */
    private final List<OutageFactor> overcome;

    /**
     * The time without a leader, from the loss of the former leader to the next election, however
     * short. It is null if the journals show no such time.
     */
    private final @Nullable Outage vacancy;

    /**
     * Analyses the time from the election {@code former} to the election {@code next}, which is
     * null if no later leader is known. {@code all} has the events of every term.
     */
    BetweenElections(
            NavigableMap<Long, TermEvents> all,
            JournalCoverage coverage,
            WonElection former,
            @Nullable WonElection next) {
        this.former = former;
        this.next = next;
        terms = all.subMap(former.term(), true, next == null ? Long.MAX_VALUE : next.term(), true);
        journals = new AlignedJournals(coverage, terms, next);
        loss = new LeaderLoss(former, next, coverage.voters(former), journals);
        long lastMs =
                journals.events().stream().mapToLong(NodeEvent::timeMs).max().orElse(0);
        obstacles = new Obstacles(loss, journals, coverage, next == null ? lastMs : next.timeMs());
        overcome = next == null ? List.of() : obstacles.overcome(next);
        vacancy = isVacated(coverage) ? vacancy() : null;
    }

    /**
     * Returns whether the journals show that the cluster was without a leader after the former
     * leader was lost. A transfer of leadership does not count if it was too quick to be reported
     * as an outage.
     */
    private boolean isVacated(JournalCoverage coverage) {
        if (next != null && next.skipsLeaderSince(former)) {
            return false;
        }
        // If no votes for the next leader are known, no journal has the details of its election,
        // which may have come right after the loss. Then an outage needs a certain loss, and voters
        // that have missed the leader. Either alone proves none.
        if (next != null && next.votes().isEmpty()) {
            return loss.isCertain() && !loss.missedBy().isEmpty()
                    || isBeforeClockJump()
                    || endsALongSilence(next, coverage);
        }
        if (loss.isDated() || loss.isOnlyABound()) {
            return !loss.isTransfer() || vacancy().isNotable();
        }
        if (isBeforeClockJump() || next != null && endsALongSilence(next, coverage)) {
            return true;
        }
        Set<String> missedBy = loss.missedBy();
        if (next != null) {
            return loss.isCertain() || !missedBy.isEmpty();
        }
        // No later leader is known, so the former one may still lead. Report an outage only if its
        // loss is certain, or if every voter whose journal is available has lost contact with it.
        Stream<String> withJournal = loss.voters.stream().filter(coverage::isCurrent);
        return loss.isCertain() || !missedBy.isEmpty() && withJournal.allMatch(missedBy::contains);
    }

    /**
     * Returns whether the cluster had been without a leader for a long time before
     * {@code election}, as it is after a restart of all nodes. Call a voter "leaderless" if it had
     * heard from no leader for at least {@link Outage#SHORTEST_MS}. Two conditions must hold. The
     * voters that were not leaderless must be fewer than a majority. And the winner must have been
     * leaderless, unless its journal is missing.
     */
    private boolean endsALongSilence(WonElection election, JournalCoverage coverage) {
        Set<String> leaderless = new HashSet<>();
        for (NodeEvent e : former.events().all(each -> loss.voters.contains(each.node()))) {
            if (e.is(EventType.LEADER_CHANGED) && e.leader() != null) {
                leaderless.remove(e.node());
            } else if (Objects.requireNonNullElse(e.silentMs(), 0L) >= Outage.SHORTEST_MS) {
                leaderless.add(e.node());
            }
        }
        return (leaderless.contains(election.leader())
                        || !coverage.nodes().contains(election.leader()))
                && loss.voters.size() - leaderless.size() < Voters.majority(loss.voters.size());
    }

    /**
     * Returns whether the former leader recorded the loss of its quorum at a time that cannot be
     * compared with the next election, typically because its clock jumped in between. The loss is
     * then certain, but its time and its cause are unknown.
     */
    private boolean isBeforeClockJump() {
        NodeEvent lost = former.events().ofLeader(EventType.QUORUM_LOST);
        return lost != null
                && !journals.has(lost)
                && (next == null || next.votes().contains(former.leader()));
    }

    private Outage vacancy() {
        List<OutageFactor> prolonged = new ArrayList<>(obstacles.all());
        Outage.End end = null;
        if (next != null) {
            terms.subMap(former.term() + 1, next.term()).values().stream()
                    .flatMap(lost -> lost.candidates().stream())
                    .forEach(node -> prolonged.add(new OutageFactor(node, Kind.ELECTION)));
            List<OutageFactor> by = new ArrayList<>(overcome);
            by.add(new OutageFactor(next.leader(), Kind.ELECTION));
            end = new Outage.End(next.timeMs(), next.term(), untilNext(loss.lastCommitMs()), by);
        }
        List<OutageFactor> began = isBeforeClockJump() ? List.of() : obstacles.first();
        return new Outage(loss.lastCommitMs(), former.term(), began, prolonged, end);
    }

    /**
     * Returns how many ms passed between the loss of the former leader and the next election, or
     * null if that is unknown.
     */
    @Nullable
    Long leaderlessMs() {
        return untilNext(loss.timeMs());
    }

    private @Nullable Long untilNext(long fromMs) {
        if (next == null || !loss.isDated()) {
            return null;
        }
        long ms = Math.max(0, next.timeMs() - fromMs);
        // Return the length only if the cluster really had no leader all that time. A leader that
        // no journal mentions could have led in between. That is ruled out if the time is too short
        // to count as an outage, or if the two terms are consecutive, or if the winner's journal
        // reaches back to the loss and so would mention such a leader. Without its votes, the time
        // of an election is only when some node first heard of it.
        boolean uninterrupted = ms < Outage.SHORTEST_MS
                || next.term() == former.term() + 1 && !next.votes().isEmpty()
                || journals.covers(next.leader(), loss.timeMs());
        return uninterrupted ? (Long) ms : null;
    }

    /**
     * Returns all periods between the two elections in which nothing could commit, however short,
     * oldest first. Besides the time without a leader, they include the "stalls", in which the
     * former leader still led but could not commit.
     */
    List<Outage> outages() {
        Stalls stalls = new Stalls(
                former,
                journals,
                e -> next != null && journals.has(e) && journals.timeMs(e) > next.timeMs());
        List<Outage> outages = new ArrayList<>(stalls.ended());
        Outage stall = stalledOnWaking(stalls) ? null : stalls.open();
        if (stall != null && next != null) {
            outages.add(stall.followedBy(vacancy(), stalls.openUntil(next.timeMs())));
        } else if (stall != null) {
            outages.add(vacancy == null ? stall : stall.followedBy(vacancy, null));
        } else if (vacancy != null) {
            outages.add(vacancy);
        }
        return outages;
    }

    /**
     * Returns whether the former leader's last, unfinished stall (a time in which it led but could
     * not commit) should be ignored. That is the case if the leader was lost because its process
     * was paused, and the stall began only after that loss. The stall is then a result of the
     * pause, and not the start of the outage.
     */
    private boolean stalledOnWaking(Stalls stalls) {
        if (stalls.open() == null || vacancy == null || loss.fate() != Kind.PAUSED) {
            return false;
        }
        Long beforeLossMs = stalls.openUntil(loss.timeMs());
        return beforeLossMs != null && beforeLossMs < 0;
    }

    private boolean isOutage() {
        return vacancy != null && vacancy.isNotable();
    }

    /**
     * Returns whether the other voters could elect a leader among themselves when the former leader
     * was lost, without waiting for a node or a link to recover.
     */
    boolean othersHadQuorum() {
        if (next == null || next.leader().equals(former.leader())) {
            return false;
        }
        return isOutage()
                ? overcome.isEmpty() && !next.votes().contains(former.leader())
                : kinds(overcome).allMatch(kind -> kind == Kind.CUT_OFF || kind == Kind.SILENT);
    }

    /**
     * Returns whether there was an outage during which too few voters were available to elect a
     * leader, so that it ended only when a voter or a connection recovered. If no next leader is
     * known, the outage may still last, and this returns whether the voters without a fault are
     * fewer than a majority.
     */
    boolean lackedQuorum() {
        if (!isOutage()) {
            return false;
        }
        if (next != null) {
            return (loss.isDated() || !loss.missedBy().isEmpty()) && !overcome.isEmpty();
        }
        int voters = loss.voters.size();
        return voters - nodes(obstacles.all()).size() < Voters.majority(voters);
    }

    /**
     * Returns whether {@link #lackedQuorum} is true, and a broken connection between voters had to
     * recover before the next leader could win.
     */
    boolean lackedLink() {
        return lackedQuorum() && kinds(overcome).anyMatch(Kind.CUT_OFF::equals);
    }

    /**
     * Describes the recovery that made the next election possible, such as "n1 came back" or "n1
     * reached n2".
     */
    String comeback() {
        return lackedLink()
                ? overcome.stream().map(OutageFactor::recovery).collect(Collectors.joining(", "))
                : Phrases.and(nodes(overcome)) + " came back";
    }

    /**
     * Returns the faults to name as the reason for the lost quorum. Normally these are all the
     * faults that {@link Obstacles} has found. That class ignores very short faults, so it may find
     * none. In that case, this returns the faults that ended just before the next election.
     */
    private List<OutageFactor> blamed() {
        return obstacles.all().isEmpty() ? overcome : obstacles.all();
    }

    /** Describes the faults that cost the quorum, such as "n1 was down, n2 was paused". */
    String faults() {
        return blamed().stream().map(OutageFactor::fault).collect(Collectors.joining(", "));
    }

    /**
     * Returns the last event of this type that the former leader recorded in its term, provided
     * that it could have caused the next election. Returns null if there is no such event, or if it
     * is not known to have happened before the voting for the next leader began. If no next leader
     * is known, the event's time does not matter.
     */
    @Nullable
    NodeEvent beforeVoting(EventType type) {
        NodeEvent e = former.events().ofLeader(type);
        if (e == null || next == null) {
            return e;
        }
        Long startMs = next.startMs();
        boolean before = journals.has(e)
                ? startMs != null && journals.timeMs(e) <= startMs
                : next.votes().contains(e.node());
        return before ? e : null;
    }

    /**
     * Returns a row for the history of leader changes, which says that the cluster lost its quorum
     * and was left without a leader. Returns null if that did not happen between the two elections.
     */
    @Nullable
    LeaderChange quorumLoss() {
        NodeEvent end = beforeVoting(EventType.STEPPED_DOWN);
        if (end != null
                && "quorum_lost".equals(end.reason())
                && (loss.fate() == null || !lackedQuorum())
                && !loss.isTransfer()
                && !othersHadQuorum()) {
            boolean cutOff = obstacles.first().stream()
                    .anyMatch(
                            each -> each.kind() == Kind.CUT_OFF && each.node().equals(end.node()));
            return row(
                    loss.isDated() ? loss.timeMs() : end.timeMs(),
                    end.node() + " " + EventText.sentence(end),
                    cutOff ? end.node() + " was cut off" : silence());
        }
        if (!lackedQuorum()) {
            return null;
        }
        // The short reason can be "n1 and n2 failed", but only if all of these nodes did fail. A
        // node that was cut off, removed or stopped has not, so describe each fault in that case.
        boolean failed = kinds(obstacles.all())
                .noneMatch(Set.of(Kind.CUT_OFF, Kind.REMOVED, Kind.STOPPED)::contains);
        String why = failed
                ? Phrases.and(nodes(blamed())) + " failed"
                : String.join(", ", OutageFactor.faults(blamed()));
        return row(loss.timeMs(), "the quorum was lost: " + faults(), why);
    }

    /** Describes the voters that the former leader missed when it lost its quorum. */
    String silence() {
        List<String> silent = former.events().silentVoters();
        List<OutageFactor> stops = silent.stream()
                .sorted()
                .map(voter -> new OutageFactor(voter, Kind.STOPPED))
                .toList();
        return !stops.isEmpty() && obstacles.all().containsAll(stops)
                ? OutageFactor.faults(stops).getFirst()
                : EventText.wereSilent(silent);
    }

    private LeaderChange row(long timeMs, String sentence, String why) {
        return new LeaderChange(
                timeMs,
                former.term(),
                "",
                List.of(),
                List.of(),
                Cause.QUORUM_LOST,
                null,
                sentence,
                former.leader(),
                why + ": no quorum",
                null);
    }

    private static Stream<Kind> kinds(List<OutageFactor> factors) {
        return factors.stream().map(OutageFactor::kind);
    }

    private static List<String> nodes(List<OutageFactor> factors) {
        return factors.stream().map(OutageFactor::node).distinct().sorted().toList();
    }
}
