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

/** Reads from the nodes' intervals what happened between one election and the next. */
final class BetweenElections {
    final WonElection former;
    final AlignedJournals journals;
    final LeaderLoss loss;

    private final @Nullable WonElection next;
    private final NavigableMap<Long, TermEvents> terms;
    private final Obstacles obstacles;

    /** The faults that had to end before the next leader could win. */
    private final List<OutageFactor> overcome;

    /** The time without a leader, or null if the journals show none. */
    private final @Nullable Outage vacancy;

    /** Reads the succession. {@code next} is null if no later leader is known. */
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

    /** Returns whether the journals show a time without a leader, other than a quick transfer. */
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
            // If no journal saw the election, it may have followed the loss at once, and a few
            // voters that missed the leader may only have been cut off.
            return next.votes().isEmpty()
                    ? loss.isCertain() && !missedBy.isEmpty()
                    : loss.isCertain() || !missedBy.isEmpty();
        }
        // The leader may still lead the voters that do not miss it.
        Stream<String> withJournal = loss.voters.stream().filter(coverage.nodes()::contains);
        return loss.isCertain() || !missedBy.isEmpty() && withJournal.allMatch(missedBy::contains);
    }

    /**
     * Returns whether too many voters for a quorum had long heard no leader, as after a restart.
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

    /** Returns whether the leader lost its quorum at a time that no trusted clock shows. */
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

    /** Returns how long the cluster had no leader, or null if unknown. */
    @Nullable
    Long leaderlessMs() {
        return untilNext(loss.timeMs());
    }

    private @Nullable Long untilNext(long fromMs) {
        if (next == null || !loss.isDated()) {
            return null;
        }
        long ms = Math.max(0, next.timeMs() - fromMs);
        // The winner would have known of any leader in between that committed something.
        boolean uninterrupted = ms < Outage.SHORTEST_MS
                || next.term() == former.term() + 1
                || journals.covers(next.leader(), loss.timeMs());
        return uninterrupted ? (Long) ms : null;
    }

    /** Returns the times without commits, however short, oldest first. */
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

    /** Returns whether the leader's last stall began only after the pause that ended its term. */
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

    /** Returns whether the others had a quorum among themselves when the leader was lost. */
    boolean othersHadQuorum() {
        if (next == null || next.leader().equals(former.leader())) {
            return false;
        }
        return isOutage()
                ? overcome.isEmpty() && !next.votes().contains(former.leader())
                : kinds(overcome).allMatch(kind -> kind == Kind.CUT_OFF || kind == Kind.SILENT);
    }

    /** Returns whether no leader could be elected until a voter came back. */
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

    /** Returns whether no leader could be elected until a link came back. */
    boolean lackedLink() {
        return lackedQuorum() && kinds(overcome).anyMatch(Kind.CUT_OFF::equals);
    }

    /** Returns what allowed the next election, such as "n1 came back" or "n1 reached n2". */
    String comeback() {
        return lackedLink()
                ? overcome.stream().map(OutageFactor::recovery).collect(Collectors.joining(", "))
                : Phrases.and(nodes(overcome)) + " came back";
    }

    /** Returns the faults that cost the quorum. If none lasted long, those that ended count. */
    private List<OutageFactor> blamed() {
        return obstacles.all().isEmpty() ? overcome : obstacles.all();
    }

    /** Returns text such as "n1 was down, n2 was paused". */
    String faults() {
        return blamed().stream().map(OutageFactor::fault).collect(Collectors.joining(", "));
    }

    /** Returns the former leader's last event of this type if it preceded the voting, or null. */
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

    /** Returns the row that shows that the cluster lost its quorum, or null if it did not. */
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
        // Neither end of a broken link has failed, and nor has a node that was removed.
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
