package io.raftctl.sim;

import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Member;
import io.raftd.sim.Check;
import io.raftd.sim.ElectionInvariants;
import io.raftd.sim.SeededRandom;
import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import io.raftd.sim.Violation;
import io.raftd.sim.files.FreeSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives commands, and checks two promises: what raftctl approves is safe, and exit code 0 is true.
 * So that refusing is no way out, it also checks that a safe command succeeds.
 */
final class CommandCheck {
    private final Simulator world;
    private final Truth truth;
    private final Writer writer;
    private final SeededRandom random;
    private final Workstation raftctl;
    private long startedAt;
    private boolean updatesAddress;
    private int changes;

    CommandCheck(Truth truth, Writer writer) {
        this.truth = truth;
        this.writer = writer;
        world = truth.world();
        random = world.random().fork("commands");
        raftctl = new Workstation(world, this::restart);
        world.observe(this::count);
    }

    /** Counts the changes of members that the running order may have made. */
    private void count(SimNode node, Event event) {
        if (event instanceof Event.ConfigurationChanged changed && node == world.leader()) {
            Configuration before =
                    requireNonNull(requireNonNull(node.status()).membership().configuration());
            boolean moved = changed.configuration().members().stream()
                    .anyMatch(member -> before.member(member.replica()) != null
                            && !member.equals(before.member(member.replica())));
            // Otherwise the autopilot has stored a new address, and nothing else.
            changes += !moved
                            || updatesAddress
                            || changed.configuration().isJoint() && !before.isJoint()
                    ? 1
                    : 0;
        }
    }

    Workstation raftctl() {
        return raftctl;
    }

    /** Gives the order, and gives it again if it was cut short. Returns the last result. */
    Workstation.Result give(Order order) {
        if (random.withProbability(0.25)) {
            raftctl.killAfter(random.exponential(random.pick(List.of(3, 30, 500)) * MILLISECOND));
        }
        Workstation.Result result = attempt(order);
        if (result.wasCutShort()) {
            // No process starts in less time than this.
            world.events().run(world.events().now() + 100 * MILLISECOND);
            truth.troubles().awaitSteady();
            result = attempt(order);
        }
        return result;
    }

    private Workstation.Result attempt(Order order) {
        boolean safe = order.isSafe().getAsBoolean() && !truth.troubles().hasAutopilotJustActed();
        List<String> words = new ArrayList<>(order.words());
        long patience = Workstation.PATIENCE;
        if (Stream.of("add", "replace", "reconfigure").anyMatch(words::contains)) {
            // A join that must succeed gets all the time it needs. Others would take most of a run.
            words.addAll(safe && truth.isSlow() ? List.of() : List.of("--stall-timeout", "5s"));
            patience = !truth.isSlow() ? patience : safe ? 5 * patience : patience / 4;
        }
        // A joint change ends by itself, and was approved before the troubles since.
        int changesBefore =
                changes + (truth.configurations().anyMatch(Configuration::isJoint) ? 1 : 0);
        boolean hadSpace = world.leader() != null && !isFull();
        List<Member> voters = truth.voters();
        boolean tookWrites = ElectionInvariants.isMajority(
                truth.committed(),
                voter -> truth.answers(voter) && !truth.isLogFull(world.node(voter.node())));
        startedAt = world.events().now();
        updatesAddress = words.contains("update");
        Workstation.Result result = raftctl.run(words, patience);
        Violation.unless(
                world.events().now() - startedAt < patience
                        || truth.isSlow() && !safe
                        || !truth.troubles().wereSteadyAt(startedAt),
                "A command hangs: %s",
                result);
        if (result.exit() == Workstation.Result.KILLED
                || !truth.judges(Check.EXIT_CODE, truth.troubles().wereSteadyAt(startedAt))) {
            return result;
        }
        Violation.unless(
                !truth.judges(Check.COMMAND_SUCCEEDS, safe) || result.exit() == 0,
                "A safe command fails: %s",
                result);
        Violation.unless(
                result.exit() != 0 || order.holds().getAsBoolean(), "Exit 0 is false: %s", result);
        boolean changed = changes > changesBefore;
        boolean keptVoters = result.exit() != 0
                && truth.configurations().noneMatch(Configuration::isJoint)
                && truth.voters().equals(voters);
        if (result.exit() == 0 && order.words().contains("can-stop")) {
            order.subject().kill();
            checkCommits(result);
            truth.troubles().strike(Troubles.Kind.CRASH, order.subject());
        } else if (changed
                || result.exit() == 0
                        && order.words().contains("transfer")
                        && result.json().get("changed").getAsBoolean()) {
            if (keptVoters) {
                checkCommitsGivenSpace(voters, result);
            } else if (changed || tookWrites) {
                checkCommits(result);
            }
            Violation.unless(
                    !hadSpace || !isFull() || !truth.troubles().wereSteadyAt(startedAt),
                    "Approved is not safe: a member is too small after %s",
                    result);
        }
        return result;
    }

    private Process restart(String id) {
        SimNode node = world.node(id);
        node.kill();
        checkCommits("the restart of " + id);
        if (!truth.troubles().isDestroyed(node)) {
            node.startIfDown();
        }
        return new FinishedProcess();
    }

    /** A full disk stops its voter sooner or later, which a failed change has not caused. */
    private void checkCommitsGivenSpace(List<Member> voters, Object approved) {
        List<FreeSpace> full = voters.stream()
                .map(voter -> truth.machine(voter).files().space())
                .filter(FreeSpace::isFull)
                .toList();
        full.forEach(space -> space.setFree(FreeSpace.AMPLE));
        checkCommits(approved);
        full.forEach(space -> space.setFree(0));
        if (!full.isEmpty()) {
            truth.troubles().changed();
        }
    }

    private void checkCommits(Object approved) {
        // A leader that has just left may still be asked to commit.
        world.events().run(world.events().now() + SECOND / 2);
        boolean commits = writer.commitsWithin(truth.commitBound());
        Violation.unless(
                !truth.judges(Check.APPROVED_IS_SAFE, truth.troubles().wereSteadyAt(startedAt))
                        || commits,
                "Approved is not safe: nothing commits after %s",
                approved);
    }

    /** Returns whether the data is too large for a member. */
    private boolean isFull() {
        long bytes = world.leader() == null
                ? 0
                : requireNonNull(world.leader().status()).machine().size().bytes();
        return world.nodes().stream()
                .anyMatch(node -> truth.member(node) != null && node.budget().maxBytes() < bytes);
    }
}
