package io.raftctl.events.timeline;

import io.raftctl.events.timeline.LeaderChange.Cause;
import io.raftctl.events.timeline.OutageFactor.Kind;
import io.raftd.names.EventType;
import io.raftd.quorum.Voters;
import io.raftd.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The time from one election to the next: the leader's stalls, its loss, and the wait for another.
 */
final class Tenure {
    private final LeaderChange former;
    private final @Nullable LeaderChange next;
    private final NavigableMap<Long, TermEvents> terms;
    private final TermEvents term;
    private final Testimony testimony;
    private final LeaderLoss loss;
    private final Obstacles obstacles;

    /** The time without a leader, or null if the journals show none. */
    private final @Nullable Outage vacancy;

    /** {@code next} is null if no later leader is known. */
    Tenure(
            NavigableMap<Long, TermEvents> all,
            JournalCoverage coverage,
            LeaderChange former,
            @Nullable LeaderChange next) {
        this.former = former;
        this.next = next;
        terms = all.subMap(former.term(), true, next == null ? Long.MAX_VALUE : next.term(), true);
        term = terms.firstEntry().getValue();
        testimony = new Testimony(coverage, terms, next);
        Set<String> voters = coverage.voters(former.term());
        if (voters.isEmpty()) {
            voters.addAll(coverage.nodes());
            voters.addAll(former.votes());
            voters.add(former.leader());
        }
        loss = new LeaderLoss(former, next, voters, testimony);
        obstacles = new Obstacles(
                loss,
                testimony,
                next != null
                        ? next.timeMs()
                        : testimony.events().stream()
                                .mapToLong(NodeEvent::timeMs)
                                .max()
                                .orElse(0));
        vacancy = isVacated(coverage) ? vacancy() : null;
    }

    /** One voter that misses the leader proves little, unless no journal says otherwise. */
    private boolean isVacated(JournalCoverage coverage) {
        if (isUndated()) {
            return true;
        }
        Set<String> missedBy = loss.missedBy();
        if (next == null) {
            return loss.isCertain()
                    || !missedBy.isEmpty()
                            && loss.voters.stream()
                                    .filter(coverage.nodes()::contains)
                                    .allMatch(missedBy::contains);
        }
        Long leaderlessMs = next.cause() == Cause.QUORUM_LOST ? null : next.leaderlessMs();
        // If no journal saw the election, it may have followed the loss at once.
        boolean seen = !next.votes().isEmpty();
        return loss.isExact() && next.cause() != Cause.TRANSFER
                || (loss.isCertain() && seen || !missedBy.isEmpty())
                        && (leaderlessMs == null || leaderlessMs >= Outage.SHORTEST_MS);
    }

    /** Returns whether the leader lost its quorum at a time that no trusted clock shows. */
    private boolean isUndated() {
        NodeEvent lost = term.ofLeader(EventType.QUORUM_LOST);
        return lost != null
                && !testimony.has(lost)
                && !loss.isExact()
                && (next == null || next.votes().contains(former.leader()));
    }

    private Outage vacancy() {
        List<OutageFactor> prolonged = new ArrayList<>(obstacles.all());
        Outage.End end = null;
        if (next != null) {
            for (TermEvents lost :
                    terms.subMap(former.term(), false, next.term(), false).values()) {
                lost.candidates()
                        .forEach(node -> prolonged.add(new OutageFactor(node, Kind.ELECTION)));
            }
            List<OutageFactor> by = new ArrayList<>(obstacles.overcome(next));
            by.add(new OutageFactor(next.leader(), Kind.ELECTION));
            // The winner would have known of any leader in between that committed something.
            boolean measured = loss.isExact()
                    && (next.term() == former.term() + 1
                            || testimony.covers(next.leader(), loss.timeMs()));
            end = new Outage.End(
                    next.timeMs(),
                    next.term(),
                    measured ? (Long) Math.max(0, next.timeMs() - loss.lastCommitMs()) : null,
                    by);
        }
        return new Outage(
                loss.lastCommitMs(),
                former.term(),
                isUndated() ? List.of() : obstacles.first(),
                prolonged,
                end);
    }

    /** Returns the times without commits, however short, oldest first. */
    List<Outage> outages() {
        Stalls stalls = new Stalls(term, former.leader());
        List<Outage> outages = new ArrayList<>(stalls.ended());
        Outage stall = stalls.open();
        if (stall != null && (vacancy != null || next != null)) {
            outages.add(stall.followedBy(
                    vacancy(), next == null ? null : stalls.openUntil(next.timeMs(), testimony)));
        } else if (stall != null) {
            outages.add(stall);
        } else if (vacancy != null) {
            outages.add(vacancy);
        }
        return outages;
    }

    /** Returns whether the leader stepped down while the others had a quorum among themselves. */
    private boolean wasCutOff() {
        return next != null
                && !next.leader().equals(former.leader())
                && (vacancy == null
                        || !vacancy.isNotable()
                        || obstacles.overcome(next).isEmpty()
                                && !next.votes().contains(former.leader()))
                && obstacles.overcome(next).stream()
                        .allMatch(factor ->
                                factor.kind() == Kind.CUT_OFF || factor.kind() == Kind.SILENT);
    }

    /** Returns whether no leader could be elected until a voter came back. */
    private boolean lackedQuorum() {
        if (vacancy == null || !vacancy.isNotable()) {
            return false;
        }
        if (next != null) {
            return (loss.isExact() || !loss.missedBy().isEmpty())
                    && !obstacles.overcome(next).isEmpty();
        }
        long absent =
                obstacles.all().stream().map(OutageFactor::node).distinct().count();
        return loss.voters.size() - absent < Voters.majority(loss.voters.size());
    }

    /** Returns the cause of the next election. {@code found} is what that election alone shows. */
    ElectionCause cause(ElectionCause found) {
        if (found.cause() == Cause.QUORUM_LOST && wasCutOff()) {
            return new ElectionCause(
                    Cause.QUORUM_LOST,
                    former.leader()
                            + (loss.fate() == Kind.PAUSED ? " was paused" : " was cut off"));
        }
        if (next == null || !lackedQuorum()) {
            return found;
        }
        String back = Phrases.and(obstacles.overcome(next).stream()
                        .map(OutageFactor::node)
                        .distinct()
                        .sorted()
                        .toList())
                + " came back";
        return new ElectionCause(
                found.cause() == Cause.RESTART ? Cause.QUORUM_LOST : found.cause(),
                back,
                "after the quorum was lost (" + faults() + ") and " + back);
    }

    /** Returns the time without a leader. {@code found} is what the next election alone shows. */
    @Nullable
    Long leaderlessMs(@Nullable Long found) {
        if (next == null
                || vacancy == null
                || !vacancy.isNotable() && (found == null || found < Outage.SHORTEST_MS)) {
            return found;
        }
        return vacancy.durationMs() == null
                ? null
                : (Long) Math.max(0, next.timeMs() - loss.timeMs());
    }

    /** Returns the row that shows that the cluster lost its quorum, or null if it did not. */
    @Nullable
    LeaderChange quorumLoss() {
        NodeEvent end = term.ofLeader(EventType.STEPPED_DOWN);
        // A frozen leader records its loss only after another node has taken over.
        if (end != null
                && "quorum_lost".equals(end.reason())
                && (loss.fate() == null || !lackedQuorum())
                && (next == null || next.cause() == Cause.QUORUM_LOST)
                && !wasCutOff()) {
            String why = obstacles.first().stream()
                            .anyMatch(factor -> factor.kind() == Kind.CUT_OFF
                                    && factor.node().equals(former.leader()))
                    ? former.leader() + " was cut off"
                    : EventText.wereSilent(term.silentVoters());
            return row(end.timeMs(), end.node() + " " + EventText.sentence(end), why);
        }
        return lackedQuorum()
                ? row(loss.timeMs(), "the quorum was lost: " + faults(), briefFaults())
                : null;
    }

    /** Neither end of a broken link has failed, and nor has a node that was removed. */
    private String briefFaults() {
        return obstacles.all().stream()
                        .anyMatch(factor ->
                                factor.kind() == Kind.CUT_OFF || factor.kind() == Kind.REMOVED)
                ? faults()
                : Phrases.and(obstacles.all().stream()
                                .map(OutageFactor::node)
                                .distinct()
                                .sorted()
                                .toList())
                        + " failed";
    }

    private String faults() {
        return obstacles.all().stream().map(OutageFactor::fault).collect(Collectors.joining(", "));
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
}
