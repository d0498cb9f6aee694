package io.raftctl.sim;

import static io.raftctl.sim.Workstation.objects;
import static io.raftctl.sim.Workstation.text;
import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;

import com.google.gson.JsonObject;
import io.raftd.sim.SeededRandom;
import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import io.raftd.sim.Violation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One seed of a known fault. It asks {@code elections history} for an explanation while the fault
 * lasts, after its end, and after the former leader and its successor have been replaced.
 */
final class ExplanationRun {
    /** A fault, with the words for its election and the kind of its outage. */
    enum Fault {
        CRASH("went down|was down", "down"),
        POWER_LOSS("went down|was down|was silent|heard nothing", "down"),
        CLEAN_STOP("before it stopped|was stopped", "stopped"),
        PARTITION("was cut off|was silent|heard nothing", "cut_off"),
        PAUSE("was paused|was silent|heard nothing", "paused"),
        HUNG_DISK("disk stalled", "disk_stalled"),
        TRANSFER("handed over$", "");

        private final Pattern election;
        private final String outage;

        Fault(String election, String outage) {
            this.election = Pattern.compile(election);
            this.outage = outage;
        }
    }

    /** Whom the fault strikes. Only a fault of a majority makes a long outage. */
    enum Scope {
        LEADER,
        MAJORITY
    }

    /** What the explanations of a run can get right. */
    enum Mark {
        /** It names the fault while that lasts. */
        DURING,
        /** It names the fault after its end. */
        AFTER,
        /** It names the fault after the replacements. */
        REPLACED,
        /** The replacements change neither the elections' causes nor the outages' factors. */
        UNCHANGED
    }

    private final Fault fault;
    private final Scope scope;
    private final SeededRandom random;
    private final int size;
    private final Simulator world;
    private final Troubles troubles;
    private final Writer writer;
    private final Workstation raftctl;
    private final StoryCheck story;
    private final List<SimNode> victims = new ArrayList<>();
    private long term;

    ExplanationRun(long seed, Fault fault, Scope scope) {
        this.fault = fault;
        this.scope = scope;
        random = new SeededRandom(seed).fork("explanations");
        size = random.pick(List.of(3, 3, 5));
        world = Simulator.operated(OperatedRun.plan(seed, size + 2, 1000), size, 0, 1000);
        troubles = new Troubles(world);
        writer = new Writer(world);
        raftctl = new Workstation(world, id -> {
            throw new AssertionError("nobody restarts " + id);
        });
        story = new StoryCheck(new Truth(world, troubles), raftctl);
    }

    /** Returns what was explained rightly. Throws if an explanation says something false. */
    Set<Mark> run() {
        Set<Mark> marks = EnumSet.noneOf(Mark.class);
        world.guarded(() -> {
            SimNode former = settle();
            writer.load(300 * MILLISECOND, 20);
            term = requireNonNull(former.status()).term();
            strike(former);
            world.run(random.between(12 * SECOND, 20 * SECOND));
            if (namesFault(history())) {
                marks.add(Mark.DURING);
            }
            mend();
            SimNode winner = settle();
            long lastTerm = requireNonNull(winner.status()).term();
            story.check();
            JsonObject before = history();
            if (namesFault(before)) {
                marks.add(Mark.AFTER);
            }
            replace(former, world.nodes().get(size));
            if (winner != former) {
                replace(winner, world.nodes().get(size + 1));
            }
            JsonObject after = history();
            if (namesFault(after)) {
                marks.add(Mark.REPLACED);
            }
            if (account(before, lastTerm).equals(account(after, lastTerm))) {
                marks.add(Mark.UNCHANGED);
            }
        });
        return marks;
    }

    private SimNode settle() {
        Violation.unless(writer.commitsWithin(30 * SECOND), "The cluster does not commit");
        world.run(5 * SECOND);
        return requireNonNull(world.leader());
    }

    private void strike(SimNode leader) {
        List<SimNode> others = new ArrayList<>(world.nodes().subList(0, size));
        others.remove(leader);
        if (scope == Scope.MAJORITY) {
            victims.addAll(others.subList(0, size / 2));
        }
        boolean spared = scope == Scope.MAJORITY && random.withProbability(0.5);
        victims.add(spared ? others.getLast() : leader);
        for (SimNode node : victims) {
            switch (fault) {
                case CRASH -> node.kill();
                case POWER_LOSS -> node.losePower();
                case CLEAN_STOP -> node.stop();
                case PARTITION ->
                    world.nodes().stream()
                            .filter(other -> other != node)
                            .forEach(other -> troubles.obstruct(node, other, 3));
                case PAUSE -> node.pause();
                case HUNG_DISK -> node.hangDisk(true);
                case TRANSFER -> command("leader", "transfer", others.getFirst().id());
            }
        }
    }

    private void mend() {
        troubles.mendAll();
        victims.forEach(SimNode::resume);
        victims.forEach(SimNode::startIfDown);
    }

    private void replace(SimNode old, SimNode successor) {
        troubles.startEmpty(successor);
        world.run(SECOND);
        command("member", "replace", old.id(), successor.id(), successor.address());
        old.kill();
        settle();
    }

    private void command(String... words) {
        Workstation.Result result = raftctl.run(words);
        Violation.unless(result.exit() == 0, "A safe command fails: %s", result);
    }

    private JsonObject history() {
        return raftctl.run("elections", "history").json();
    }

    private boolean namesFault(JsonObject history) {
        if (scope == Scope.LEADER) {
            return objects(history, "changes").stream()
                    .filter(change -> change.get("term").getAsLong() > term)
                    .limit(1)
                    .map(change -> text(change, "sentence").replaceAll(";.*", ""))
                    .anyMatch(sentence -> sentence.contains(victims.getFirst().id() + " ")
                            && fault.election.matcher(sentence).find());
        }
        List<JsonObject> began = objects(history, "outages").stream()
                .flatMap(outage -> objects(outage, "began").stream())
                .toList();
        return !began.isEmpty() && began.stream().allMatch(this::isFault);
    }

    /** Either end of a link may be named as cut off. */
    private boolean isFault(JsonObject factor) {
        return text(factor, "kind").equals(fault.outage)
                && (fault == Fault.PARTITION || victims.contains(world.node(text(factor, "node"))));
    }

    private static List<String> account(JsonObject history, long lastTerm) {
        Stream<String> causes = objects(history, "changes").stream()
                .filter(change -> change.get("term").getAsLong() <= lastTerm)
                .map(change -> text(change, "cause") + ": " + text(change, "sentence"));
        Stream<String> factors = objects(history, "outages").stream()
                .map(outage -> "" + outage.get("began") + outage.get("prolonged")
                        + outage.get("ended") + outage.get("durationMs"));
        return Stream.concat(causes, factors).toList();
    }
}
