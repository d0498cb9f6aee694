package io.raftctl.sim;

import static io.raftctl.sim.Workstation.text;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;

import com.google.gson.JsonObject;
import io.raftd.protocol.ErrorCode;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.sim.Check;
import io.raftd.sim.ElectionInvariants;
import io.raftd.sim.SeededRandom;
import io.raftd.sim.SimNode;
import io.raftd.sim.SimPlan;
import io.raftd.sim.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks that the verdict is true: its word, the faults that it names, and "can lose N". */
record VerdictCheck(Truth truth, Writer writer, Workstation raftctl, SeededRandom random) {
    void check() {
        truth.troubles().awaitSteady();
        Workstation.Result health = raftctl.run("health");
        while (truth.troubles().hasAutopilotActedSince(health.startedAt())) {
            // The verdict may have been true when it was given.
            truth.world().run(SimPlan.SECOND);
            health = raftctl.run("health");
        }
        check(health);
    }

    private void check(Workstation.Result health) {
        if (health.exit() == ErrorCode.UNREACHABLE.exit()
                || health.json().getAsJsonObject("quorum").get("voters").isJsonNull()) {
            Violation.unless(
                    truth.voters().stream()
                            .noneMatch(voter -> truth.answers(voter.replica())
                                    && requireNonNull(truth.machine(voter).status())
                                                    .membership()
                                                    .index()
                                            > 0),
                    "The verdict overlooks the cluster: %s",
                    health);
            return;
        }
        List<JsonObject> reasons = health.objects("reasons");
        Violation.unless(
                health.exit() == 0
                        || !truth.isSound()
                        || !reasons.isEmpty() && reasons.stream().allMatch(this::recallsDamage),
                "The verdict faults a sound cluster: %s",
                health);
        reasons.forEach(reason -> checkBlame(reason, health));
        checkNamed(health);
        checkVoters(health);
        if (random.withProbability(0.4)) {
            checkTolerance(health);
        }
    }

    /**
     * During a change, a quorum is one of the old or of the new voters, and never of their union.
     */
    private void checkVoters(Workstation.Result health) {
        int counted = health.json().getAsJsonObject("quorum").get("voters").getAsInt();
        List<Configuration> known = truth.world().nodes().stream()
                .map(SimNode::lastStatus)
                .filter(status -> status != null && status.membership().index() > 0)
                .map(status -> status.membership().configuration())
                .toList();
        Violation.unless(
                known.stream().noneMatch(Configuration::isJoint)
                        || known.stream()
                                .flatMap(each -> Stream.of(each.current(), each.old()))
                                .anyMatch(half -> half != null && half.voters().size() == counted),
                "The verdict counts %d voters, which no configuration has: %s",
                counted,
                health);
    }

    /** The alarm for a damaged snapshot outlasts the repair. */
    private boolean recallsDamage(JsonObject reason) {
        return text(reason, "code").equals("snapshot_damaged")
                && truth.world().node(text(reason, "node")).damage().hadRottenSnapshot();
    }

    private void checkBlame(JsonObject reason, Workstation.Result health) {
        String node = text(reason, "node");
        String code = text(reason, "code");
        Violation.unless(
                node.isEmpty()
                        || code.equals("not_serving")
                        || recallsDamage(reason)
                        || code.equals("lagging")
                                && truth.waitsForASlowLeader(truth.world().node(node))
                        || code.equals("unreachable")
                                && !truth.hasName(truth.world().node(node))
                        || truth.isTroubled(truth.world().node(node)),
                "The verdict blames a sound node, %s: %s",
                node,
                health);
        boolean quorumAnswers = truth.world().nodes().stream()
                .filter(truth::answers)
                .map(SimNode::status)
                .filter(status -> status.membership().index() > 0)
                .anyMatch(status -> ElectionInvariants.isMajority(
                        requireNonNull(status.membership().configuration()), truth::answers));
        Violation.unless(
                !code.equals("no_leader") || quorumAnswers,
                "The verdict counts a quorum that is not up: %s",
                health);
    }

    private void checkNamed(Workstation.Result health) {
        List<JsonObject> reasons = health.objects("reasons");
        for (Member member : truth.committed().members()) {
            String id = member.replica().node();
            Violation.unless(
                    !truth.hasFailed(member)
                            || !truth.judges(Check.VERDICT_NAMES_NODE, truth.isKnown(member))
                            || reasons.stream()
                                    .anyMatch(reason -> text(reason, "node").equals(id)),
                    "The verdict does not name the node %s: %s",
                    id,
                    health);
        }
        for (Troubles.BadLink link : truth.troubles().links()) {
            if (link.cut()
                    && truth.joinsRunningMembers(link)
                    && truth.judges(
                            Check.VERDICT_NAMES_LINK,
                            truth.isInPlace(link.from()) && truth.isInPlace(link.to()))) {
                Violation.unless(
                        reasons.stream().anyMatch(reason -> names(reason, link)),
                        "The verdict does not name the link from %s to %s: %s",
                        link.from().id(),
                        link.to().id(),
                        health);
            }
        }
    }

    /** A node that is cut off from the leader stands for its links. */
    private static boolean names(JsonObject reason, Troubles.BadLink link) {
        long ends = Stream.of(link.from().id(), link.to().id())
                .filter(text(reason, "message")::contains)
                .count();
        return ends >= (text(reason, "code").equals("cut_off") ? 1 : 2);
    }

    /** A leader hears that a follower's disk has just filled up only in reply to a heartbeat. */
    private boolean beginsToRefuse(Workstation.Result health) {
        if (health.objects("reasons").stream()
                .noneMatch(reason -> text(reason, "code").equals("writes_refused"))) {
            return false;
        }
        truth.world().run(SECOND / 2);
        return !writer.commitsWithin(SECOND);
    }

    /** An idle leader with a hung disk commits on its followers' disks, until it gives up. */
    private boolean beginsToStall() {
        SimNode leader = truth.world().leader();
        if (leader == null || !leader.isDiskHung()) {
            return false;
        }
        truth.world().run(3 * SECOND);
        return !writer.commitsWithin(SECOND);
    }

    private void checkTolerance(Workstation.Result health) {
        int spare = health.json().getAsJsonObject("quorum").get("canLose").getAsInt();
        List<Member> voters = new ArrayList<>(truth.voters());
        Violation.unless(
                spare == (voters.size() - 1) / 2 || !truth.isSound(),
                "The verdict understates what a sound cluster can lose: %s",
                health);
        if (health.exit() == ErrorCode.NO_QUORUM.exit()) {
            Violation.unless(spare == 0, "The verdict spares voters in an outage: %s", health);
            Violation.unless(
                    !truth.judges(Check.VERDICT_OF_OUTAGE, !truth.isSlow())
                            || !writer.commitsWithin(SECOND)
                            || beginsToRefuse(health)
                            || beginsToStall()
                            || truth.troubles().hasAutopilotActedSince(health.startedAt()),
                    "The verdict is too bad: a write commits: %s",
                    health);
            return;
        }
        voters.removeIf(truth::hasFailed);
        // A log that uses up the space which it had set aside is a further failure.
        long full = health.objects("reasons").stream()
                .filter(reason -> text(reason, "code").equals("alarm"))
                .count();
        for (int i = 0; i < spare && !voters.isEmpty(); i++) {
            Member leader = truth.world().leader() == null
                    ? null
                    : truth.member(truth.world().leader());
            Member victim = leader != null && voters.contains(leader) && random.withProbability(0.5)
                    ? leader
                    : random.pick(voters);
            voters.remove(victim);
            truth.troubles().strike(Troubles.Kind.CRASH, truth.machine(victim));
        }
        Violation.unless(
                writer.commitsWithin(truth.commitBound()) || spare == 0 && truth.fullLogs() > full,
                "The verdict is too good: nothing commits after the loss of %d: %s",
                spare,
                health);
    }
}
