package io.raftctl.sim;

import static java.util.Objects.requireNonNull;

import io.raftd.node.NodeStatus;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Member;
import io.raftd.sim.Check;
import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import io.raftd.sim.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that help does no harm: no change of members by the autopilot or by advice removes a sound
 * member, or lowers the number of failures that the cluster survives.
 */
final class HarmCheck {
    private final Truth truth;
    private final Simulator world;
    private final List<Order> cutShort = new ArrayList<>();
    private boolean excused;

    private HarmCheck(Truth truth) {
        this.truth = truth;
        world = truth.world();
    }

    static HarmCheck watch(Truth truth) {
        HarmCheck harm = new HarmCheck(truth);
        truth.world().observe(harm::check);
        return harm;
    }

    /** Runs what the operator does unadvised, which may weaken the cluster on purpose. */
    void excusing(Runnable commands) {
        excused = true;
        commands.run();
        excused = false;
    }

    /** The leader may still carry out an order after raftctl has stopped waiting for it. */
    void excuseLateEffect(Order order) {
        cutShort.add(order);
    }

    /** Returns whether the order asks for the change, judging by its verb and its nodes. */
    private static boolean asksFor(Order order, Configuration before, Configuration after) {
        String line = String.join(" ", order.words());
        List<Member> leaving = before.members().stream()
                .filter(member -> !stays(member, before, after))
                .toList();
        List<Member> voters = after.current().voters();
        List<Member> promoted = voters.stream()
                .filter(voter -> !before.isVoter(voter.replica()))
                .toList();
        return switch (order.words().get(1)) {
            case "add", "promote" -> leaving.isEmpty() && names(line, promoted);
            case "remove", "demote" -> promoted.isEmpty() && names(line, leaving);
            case "replace" ->
                names(line, Stream.concat(leaving.stream(), promoted.stream()).toList());
            case "reconfigure" ->
                names(line, voters) && line.split(",", -1).length == voters.size();
            default -> false;
        };
    }

    private static boolean names(String line, List<Member> members) {
        return !members.isEmpty()
                && members.stream()
                        .allMatch(member -> line.contains(member.replica().node()));
    }

    private static boolean stays(Member member, Configuration before, Configuration after) {
        return after.isLastingVoter(member.replica())
                || !before.isVoter(member.replica()) && after.member(member.replica()) != null;
    }

    private void check(SimNode node, Event event) {
        NodeStatus status = node.status();
        if (event instanceof Event.ConfigurationChanged changed
                && !excused
                && status != null
                && status.role() == Event.RoleName.LEADER
                && status.term() == event.term()
                && truth.judges(
                        Check.HELP_DOES_NO_HARM,
                        truth.troubles().wereSteadyAt(world.events().now()))) {
            Configuration before = requireNonNull(status.membership().configuration());
            check(node, before, changed.configuration());
        }
    }

    private void check(SimNode leader, Configuration before, Configuration after) {
        if (before.isJoint() || cutShort.removeIf(order -> asksFor(order, before, after))) {
            return;
        }
        for (Member member : before.members()) {
            Violation.unless(
                    stays(member, before, after)
                            || !truth.answers(member.replica())
                            || !truth.isSound(truth.machine(member)),
                    "Help does harm: the sound %s loses its place",
                    member);
        }
        int had = margin(leader, before.current().voters());
        int has = margin(leader, after.current().voters());
        Violation.unless(
                has >= had,
                "Help does harm: the cluster survives %d failures instead of %d with %s",
                has,
                had,
                after);
    }

    /** Returns how many of the voters may fail, whichever they are, or -1 if nothing commits. */
    private int margin(SimNode leader, List<Member> voters) {
        List<SimNode> working = voters.stream()
                .filter(voter -> !truth.hasFailed(voter) && !isSoughtElsewhere(voter, leader))
                .map(truth::machine)
                .toList();
        return margin(working, voters.size() / 2 + 1);
    }

    /** A voter that has moved stores nothing while the leader still dials its old address. */
    private boolean isSoughtElsewhere(Member voter, SimNode leader) {
        return !truth.machine(voter).address().equals(voter.address())
                && leader.unreached().contains(voter);
    }

    /** Any node may have the longest log, so each one in a group must be able to win there. */
    private boolean canElect(List<SimNode> group, int quorum) {
        List<SimNode> able = group.stream()
                .filter(node -> group.stream()
                                .filter(voter -> truth.areLinked(node, voter))
                                .count()
                        >= quorum)
                .toList();
        return !able.isEmpty() && (able.size() == group.size() || canElect(able, quorum));
    }

    private int margin(List<SimNode> working, int quorum) {
        if (!canElect(working, quorum)) {
            return -1;
        }
        return 1
                + working.stream()
                        .mapToInt(victim -> margin(
                                working.stream()
                                        .filter(voter -> voter != victim)
                                        .toList(),
                                quorum))
                        .min()
                        .orElseThrow();
    }
}
