package io.raftctl.events.timeline;

import io.raftctl.events.timeline.LeaderChange.Cause;
import io.raftctl.events.timeline.OutageFactor.Kind;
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
 * Works out from the nodes' event journals what happened between one election and the next: whether
 * there was an outage (a time without commits), how long it lasted, and which faults caused it. The
 * <i>former</i> leader won the first of the two elections, and the <i>next</i> leader won the
 * second.
 */
final class BetweenElections {
    final WonElection former;
    final AlignedJournals journals;
    final LeaderLoss loss;

    private final @Nullable WonElection next;
    private final NavigableMap<Long, TermEvents> terms;
    private final Obstacles obstacles;

    /**
     * The faults that had to end before the next leader could win, such as one of the nodes that
     * voted for it being down.
     */
    private final List<OutageFactor> overcome;

    /**
     * The outage that lasted from the loss of the former leader to the next election, or null if
     * the journals show none.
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
     * Returns whether the journals show that the cluster was without a leader after the former one
     * was lost. A quick transfer of the leadership does not count.
     */
    private boolean isVacated(JournalCoverage coverage) {
        if (next != null && next.skipsLeaderSince(former)) {
            return false;
        }
        if (loss.isDated() || loss.isOnlyABound()) {
            return !loss.isTransfer() || vacancy().isNotable();
        }
        if (isBeforeClockJump() || next != null && endsALongSilence(next, coverage)) {
            return true;
        }
        Set<String> missedBy = loss.missedBy();
        if (next != null) {
            // If no votes are known, no journal saw the election, and it may have followed the loss
            // at once. A few voters that lost contact with the leader are then no proof of an
            // outage, because they may only have been cut off themselves.
            return next.votes().isEmpty()
                    ? loss.isCertain() && !missedBy.isEmpty()
                    : loss.isCertain() || !missedBy.isEmpty();
        }
        // No later leader is known, so the former one may still lead. Unless its loss is certain,
        // report an outage only if every voter with a journal has lost contact with it.
        Stream<String> withJournal = loss.voters.stream().filter(coverage.nodes()::contains);
        return loss.isCertain() || !missedBy.isEmpty() && withJournal.allMatch(missedBy::contains);
    }

    /**
     * Returns whether the cluster had been without a leader for a long time before the election, as
     * after a restart of the whole cluster. That is so if some voters had heard from no leader for
     * at least {@link Outage#SHORTEST_MS} before the election, and the remaining voters were no
     * majority. The winner must be among the voters that had heard from no leader, unless its
     * journal is missing.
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
        // Report the length only if no unknown leader can have committed in between. That is
        // certain if the time is too short to count as an outage, if no term lies in between, or if
        // the winner's journal covers the time and so would mention such a leader.
        boolean uninterrupted = ms < Outage.SHORTEST_MS
                || next.term() == former.term() + 1
                || journals.covers(next.leader(), loss.timeMs());
        return uninterrupted ? (Long) ms : null;
    }

    /**
     * Returns all times without commits from the former election to the next, however short, oldest
     * first. They include the times in which the former leader still led but could not commit.
     */
    List<Outage> outages() {
        Stalls stalls = new Stalls(
                former, e -> next != null && journals.has(e) && journals.timeMs(e) > next.timeMs());
        List<Outage> outages = new ArrayList<>(stalls.ended());
        Outage stall = stalledOnWaking(stalls) ? null : stalls.open();
        if (stall != null && next != null) {
            outages.add(stall.followedBy(vacancy(), stalls.openUntil(next.timeMs(), journals)));
        } else if (stall != null) {
            outages.add(vacancy == null ? stall : stall.followedBy(vacancy, null));
        } else if (vacancy != null) {
            outages.add(vacancy);
        }
        return outages;
    }

    /**
     * Returns whether the leader was lost because its process was paused, and reported that it
     * could not commit only after it had woken up. That report is then a result of the pause, and
     * not the start of an outage.
     */
    private boolean stalledOnWaking(Stalls stalls) {
        if (stalls.open() == null || vacancy == null || loss.fate() != Kind.PAUSED) {
            return false;
        }
        Long beforeLossMs = stalls.openUntil(loss.timeMs(), journals);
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
     * Returns whether there was an outage in which too few voters were available to elect a leader,
     * until a voter or a link recovered. If no next leader is known, it returns whether too few are
     * still available.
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
     * Returns whether the cluster {@link #lackedQuorum}, and a broken link between voters had to
     * recover before the next leader could win.
     */
    boolean lackedLink() {
        return lackedQuorum() && kinds(overcome).anyMatch(Kind.CUT_OFF::equals);
    }

    /** Returns what allowed the next election, such as "n1 came back" or "n1 reached n2". */
    String comeback() {
        return lackedLink()
                ? overcome.stream().map(OutageFactor::recovery).collect(Collectors.joining(", "))
                : Phrases.and(nodes(overcome)) + " came back";
    }

    /**
     * Returns the faults to name as the reason for the lost quorum. These are the faults found
     * during the outage. If none lasted long enough to count, they are the faults that ended just
     * before the election.
     */
    private List<OutageFactor> blamed() {
        return obstacles.all().isEmpty() ? overcome : obstacles.all();
    }

    /** Describes the faults that cost the quorum, such as "n1 was down, n2 was paused". */
    String faults() {
        return blamed().stream().map(OutageFactor::fault).collect(Collectors.joining(", "));
    }

    /**
     * Returns the last event of this type that the former leader recorded in its term, if that was
     * before the voting for the next leader began. Otherwise it returns null, because the event
     * cannot have caused the election.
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
     * Returns an entry for the list of leader changes that says that the cluster lost its quorum
     * and had no leader. Returns null if that did not happen.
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
                    cutOff
                            ? end.node() + " was cut off"
                            : EventText.wereSilent(former.events().silentVoters()));
        }
        if (!lackedQuorum()) {
            return null;
        }
        // Say that the nodes "failed" only if that is true of all of them. It is not true of a node
        // that was merely cut off or removed, so spell out each fault in that case.
        boolean failed = kinds(obstacles.all())
                .noneMatch(kind -> kind == Kind.CUT_OFF || kind == Kind.REMOVED);
        String why = failed ? Phrases.and(nodes(blamed())) + " failed" : faults();
        return row(loss.timeMs(), "the quorum was lost: " + faults(), why);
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
