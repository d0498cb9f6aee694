package io.raftctl.sim;

import static io.raftctl.sim.Workstation.objects;
import static io.raftctl.sim.Workstation.strings;
import static io.raftctl.sim.Workstation.text;

import com.google.gson.JsonObject;
import io.raftctl.sim.Downtime.Period;
import io.raftd.raft.model.ElectionResult;
import io.raftd.raft.model.Event;
import io.raftd.sim.Check;
import io.raftd.sim.ElectionInvariants;
import io.raftd.sim.SimNode;
import io.raftd.sim.SimPlan;
import io.raftd.sim.Simulator;
import io.raftd.sim.Violation;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the story is true: it compares {@code elections history} with the {@link Downtime}.
 */
final class StoryCheck {
    /** The error allowed in a length. A leader notices a fault within an election timeout. */
    private static final long TOLERANCE_MS = 2000;

    /** The error allowed if a leader stayed. An idle disk shows a fault only to the next probe. */
    private static final long STALL_TOLERANCE_MS = 7000;

    private static final long SHORTEST_TOLD_MS = 3000;

    private final Truth truth;
    private final Simulator world;
    private final Workstation raftctl;
    private final Downtime downtime;

    /** The terms whose leader lost its quorum while the other voters had one among themselves. */
    private final Set<Long> cutOff = new HashSet<>();

    StoryCheck(Truth truth, Workstation raftctl) {
        this.truth = truth;
        this.raftctl = raftctl;
        world = truth.world();
        downtime = new Downtime(truth);
        world.observe((node, event) -> {
            if (event instanceof Event.QuorumLost && isQuorumWithout(node)) {
                cutOff.add(event.term());
            }
        });
    }

    private boolean isQuorumWithout(SimNode leader) {
        return !truth.isSlow()
                && truth.committed().members().stream().allMatch(truth::isSound)
                && truth.troubles().links().stream().allMatch(link -> link.touches(leader))
                && ElectionInvariants.isMajority(
                        truth.committed(),
                        voter -> !truth.areLinked(leader, world.node(voter.node())));
    }

    void check() {
        world.events().run(world.events().now() + SimPlan.SECOND);
        List<Period> longOnes = downtime.periods().stream()
                .filter(real -> real.length() > SHORTEST_TOLD_MS + tolerance(real))
                .toList();
        Workstation.Result history = raftctl.run("elections", "history");
        Violation.unless(
                history.exit() == 0
                        || truth.voters().stream()
                                .map(truth::machine)
                                .noneMatch(downtime::hasJournal),
                "The story is not given: %s",
                history);
        history.objects("changes").forEach(change -> checkCause(change, longOnes));
        List<JsonObject> outages = history.objects("outages");
        outages.forEach(this::checkHappened);
        for (Period real : longOnes) {
            List<JsonObject> told =
                    outages.stream().filter(each -> matches(each, real)).toList();
            boolean onlyOthers =
                    areClocksSteady() && told.stream().allMatch(each -> isOfAnother(each, real));
            checkTold(real, onlyOthers ? List.of() : told);
        }
    }

    private void checkCause(JsonObject change, List<Period> longOnes) {
        long term = change.get("term").getAsLong();
        Violation.unless(
                !text(change, "cause").equals("restart")
                        || longOnes.stream()
                                .noneMatch(real -> real.lastTerm == term
                                        && real.leaders.isEmpty()
                                        && isWitnessed(real)),
                "The story blames the restart that ended an outage: %s",
                change);
        Violation.unless(
                !cutOff.contains(term - 1)
                        || !text(change, "sentence").contains("were silent")
                        || downtime.periods().stream()
                                .anyMatch(real -> real.lastTerm >= term
                                        && real.firstTerm < term
                                        && real.voters.stream().anyMatch(real.down::contains)),
                "The story blames the majority for a leader that was cut off: %s",
                change);
    }

    /** An outage that begins just after a period has ended matches that one too. */
    private boolean isOfAnother(JsonObject told, Period real) {
        return time(told, "time") >= real.to;
    }

    private void checkTold(Period real, List<JsonObject> told) {
        boolean traced = !real.witnesses.isEmpty() || real.isOver();
        boolean witnessed = real.isOver()
                && real.leaders.isEmpty()
                && areClocksSteady()
                // A voter that wakes up reads old heartbeats, and says that the leader lives.
                && real.paused.stream().allMatch(downtime::hasJournal)
                && real.witnesses.stream().anyMatch(downtime::hasJournal);
        Violation.unless(
                !truth.judges(Check.OUTAGE_IS_TOLD, isIntact(real) && traced || witnessed)
                        || !told.isEmpty(),
                "The story omits an outage: {%s}",
                real);
        boolean sharp = (real.leaders.isEmpty() || !downtime.wasSlow(real.from, real.to))
                && !told.isEmpty()
                && real.leaders.stream().allMatch(downtime::hasJournal);
        if (real.isOver()) {
            truth.judges(Check.OUTAGE_IS_EXPLAINED, sharp && isIntact(real));
            truth.judges(Check.OUTAGE_HAS_A_LENGTH, sharp && isMeasurable(real));
        }
        if (!sharp) {
            return;
        }
        boolean measured = told.stream().allMatch(each -> duration(each) != null);
        Violation.unless(
                !isMeasurable(real)
                        || told.stream()
                                .allMatch(
                                        each -> duration(each) != null || isOfAnother(each, real)),
                "The story lacks a length: %s for %s",
                told,
                real);
        Violation.unless(
                !measured
                        || told.stream().mapToLong(StoryCheck::duration).sum()
                                >= real.length() - tolerance(real),
                "The story shortens an outage: %s for %s",
                told,
                real);
        if (real.isOver() && isIntact(real)) {
            Violation.unless(
                    !objects(told.get(0), "began").isEmpty()
                            && (real.endsTerm
                                    || !objects(told.getLast(), "ended").isEmpty()),
                    "The story lacks a beginning or an end: %s for %s",
                    told,
                    real);
            Set<SimNode> named = told.stream()
                    .flatMap(each -> factors(each, "began", "prolonged"))
                    .flatMap(this::nodes)
                    .collect(Collectors.toSet());
            Violation.unless(
                    !real.leaders.isEmpty()
                            || 2 * named.size() >= real.fewestVoters
                            || real.length() < 10_000,
                    "The story names too few nodes to explain an outage: %s for %s",
                    told,
                    real);
        }
    }

    private void checkHappened(JsonObject told) {
        boolean slow = areClocksSteady()
                ? downtime.wasSlow(time(told, "time"), time(told, "endTime"))
                : downtime.wasSlow(0, Long.MAX_VALUE - 1);
        Set<String> kinds = factors(told, "began")
                .map(factor -> text(factor, "kind"))
                .collect(Collectors.toCollection(HashSet::new));
        // A full disk can leave a slow voter as the one that every commit has to wait for.
        boolean stall = kinds.removeAll(Set.of("behind", "disk_stalled", "silent"))
                ? Set.of("disk_full").containsAll(kinds)
                : kinds.isEmpty();
        // The story joins an outage with a stall that follows it at once. No election ends that.
        stall |= hasKind(told, "prolonged", "disk_stalled") && !hasKind(told, "ended", "election");
        if (!truth.judges(Check.TOLD_OUTAGE_IS_TRUE, !slow || !stall)) {
            checkAgainstCommits(told);
            return;
        }
        List<Period> real =
                downtime.periods().stream().filter(each -> matches(told, each)).toList();
        Violation.unless(!real.isEmpty(), "The story invents an outage: %s", told);
        Long length = duration(told);
        Violation.unless(
                length == null
                        || length
                                <= real.stream()
                                        .mapToLong(each -> each.length() + TOLERANCE_MS)
                                        .sum(),
                "The story lengthens an outage: %s for %s",
                told,
                real);
        Violation.unless(
                text(told, "endTime").isEmpty()
                        ? real.stream().anyMatch(each -> !each.isOver() || !isIntact(each))
                        : real.stream().anyMatch(each -> each.isOver() || !each.leaders.isEmpty()),
                "The story is wrong about the end: %s for %s",
                told,
                real);
        factors(told, "began", "prolonged", "ended")
                .forEach(factor -> Violation.unless(
                        real.stream().anyMatch(each -> isTrue(factor, each)),
                        "The story blames a sound node or link: %s in %s for %s",
                        factor,
                        told,
                        real));
        factors(told, "began")
                .forEach(factor -> Violation.unless(
                        real.stream()
                                .anyMatch(each -> !isIntact(each)
                                        || !each.leaders.isEmpty()
                                        || nodes(factor).anyMatch(each.troubledAtFirst::contains)),
                        "The story begins with a later fault: %s for %s",
                        told,
                        real));
    }

    /**
     * A slow disk counts as able to commit, so its stall is no {@link Period}. Compare it with the
     * real commits: the breaks divide it into parts, and the longest must have had none.
     */
    private void checkAgainstCommits(JsonObject told) {
        Long length = duration(told);
        if (length == null || !areClocksSteady()) {
            return;
        }
        long real = downtime.longestWithoutCommit(time(told, "time"), time(told, "endTime"));
        Violation.unless(
                length / (told.get("breaks").getAsLong() + 1) <= real + TOLERANCE_MS,
                "The story hides commits, which came at least every %s ms: %s",
                real,
                told);
    }

    private boolean isTrue(JsonObject factor, Period real) {
        SimNode node = world.node(text(factor, "node"));
        return switch (text(factor, "kind")) {
            case "election" -> true;
            case "removed" -> !truth.isVoter(node) || real.troubled.contains(node);
            case "cut_off" ->
                strings(factor, "peers").stream()
                        .allMatch(peer -> real.apart.contains(Set.of(node, world.node(peer))));
            case "down", "stopped", "paused" ->
                (downtime.hasJournal(node) ? real.down : real.troubled).contains(node);
            case "unanswered" ->
                nodes(factor).anyMatch(real.troubled::contains)
                        || real.apart.stream().anyMatch(pair -> pair.contains(node));
            case "silent" ->
                real.troubled.contains(node)
                        || real.apart.stream().anyMatch(pair -> pair.contains(node));
            default -> real.troubled.contains(node);
        };
    }

    private static Stream<JsonObject> factors(JsonObject told, String... keys) {
        return Stream.of(keys).flatMap(key -> objects(told, key).stream());
    }

    private static boolean hasKind(JsonObject told, String key, String kind) {
        return factors(told, key).anyMatch(factor -> text(factor, "kind").equals(kind));
    }

    private Stream<SimNode> nodes(JsonObject factor) {
        return Stream.concat(Stream.of(text(factor, "node")), strings(factor, "peers").stream())
                .map(world::node);
    }

    private boolean matches(JsonObject told, Period real) {
        return told.get("term").getAsLong() <= real.lastTerm
                && (text(told, "endTerm").isEmpty()
                        || told.get("endTerm").getAsLong() >= real.firstTerm)
                && (!areClocksSteady()
                        || time(told, "time") <= real.to + TOLERANCE_MS
                                && time(told, "endTime") >= real.from);
    }

    /**
     * Returns whether a node saw both ends of the outage, without a restart in between. A paused
     * one needs the others' journals. A leader that won again needs its own, even if it then left.
     */
    private boolean isMeasurable(Period real) {
        ElectionResult election = real.election;
        if (election == null || !real.leaders.isEmpty()) {
            return isWitnessed(real);
        }
        return real.isOver()
                && areClocksSteady()
                && downtime.hasJournal(world.node(election.leader().node()))
                && real.reelected.stream().allMatch(downtime::hasJournal)
                && election.votes().stream()
                        .map(voter -> world.node(voter.node()))
                        .anyMatch(node -> real.witnesses.contains(node)
                                && !real.down.contains(node)
                                && (!real.paused.contains(node)
                                        || world.nodes().stream().allMatch(downtime::hasJournal))
                                && downtime.hasJournal(node));
    }

    private boolean isWitnessed(Period real) {
        return real.isOver()
                && isIntact(real)
                && real.witnesses.stream().anyMatch(downtime::hasJournal);
    }

    private boolean isIntact(Period real) {
        return areClocksSteady() && real.voters.stream().allMatch(downtime::hasJournal);
    }

    private boolean areClocksSteady() {
        return !truth.troubles().seen().contains(Troubles.Kind.CLOCK_JUMP);
    }

    private static long tolerance(Period real) {
        return real.leaders.isEmpty() ? TOLERANCE_MS : STALL_TOLERANCE_MS;
    }

    private static @Nullable Long duration(JsonObject told) {
        return text(told, "durationMs").isEmpty()
                ? null
                : told.get("durationMs").getAsLong();
    }

    private long time(JsonObject told, String key) {
        return text(told, key).isEmpty()
                ? world.events().now() / SimPlan.MILLISECOND
                : Instant.parse(text(told, key)).toEpochMilli() - Simulator.EPOCH_MS;
    }
}
