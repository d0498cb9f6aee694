package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.quorum.Fitness;
import io.raftd.quorum.Voters;
import io.raftd.quorum.Zones;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Finds a zone whose loss would cost the quorum, and proposes the next change of members against
 * that. It judges only where the voters are, and takes them all to work, because other checks
 * report those that do not.
 */
final class ZoneCheck implements Rule {
    @Override
    public List<Finding> examine(ClusterView view) {
        List<NodeView> voters = view.voters().current();
        Zones<NodeView> zones = ZoneReport.of(
                        new Voters<>(voters, voters, Set.copyOf(voters), (from, to) -> true, null))
                .zones();
        if (zones.names().isEmpty() || voters.size() == 1 || view.joint()) {
            return List.of();
        }
        List<Finding> findings = new ArrayList<>();
        List<String> fatal = zones.names().stream()
                .filter(zone -> zones.loss(zone) == Zones.Loss.FATAL)
                .toList();
        if (!fatal.isEmpty()) {
            findings.add(holdsQuorum(view, zones, fatal));
        }
        List<String> unset = zones.votersIn(null).stream()
                .filter(NodeView::isReachable)
                .map(NodeView::name)
                .toList();
        if (!unset.isEmpty()) {
            findings.add(Finding.of(
                            FindingCode.ZONE_UNSET,
                            unset,
                            "some voters have a zone, but none is set on " + Phrases.and(unset),
                            Step.run("status"))
                    .advising(List.of(
                            Step.of("set raftd's --zone option on " + Phrases.and(unset)))));
        }
        return findings;
    }

    private static Finding holdsQuorum(
            ClusterView view, Zones<NodeView> zones, List<String> fatal) {
        List<NodeView> crowd = zones.votersIn(fatal.getFirst());
        int voters = zones.voters().current().size();
        boolean allAnswer = zones.voters().current().stream().allMatch(NodeView::isReachable);
        List<Step> steps = new ArrayList<>();
        steps.add(
                allAnswer
                        ? change(view, zones, crowd)
                        : Step.note("Start the voters that are down, then run doctor again to see"
                                + " how to spread the voters across zones."));
        int left = voters % 2 == 0 ? crowd.size() : crowd.size() - 1;
        if (allAnswer && left > voters / 2) {
            steps.add(Step.note(
                    "More than one membership change is needed, so run doctor again afterwards."));
        }
        return Finding.of(
                        FindingCode.ZONE_HOLDS_QUORUM,
                        fatal.stream()
                                .flatMap(zone -> zones.votersIn(zone).stream())
                                .map(NodeView::name)
                                .toList(),
                        "the cluster will lose its quorum if zone " + Phrases.or(fatal) + " fails",
                        Step.run("status"))
                .advising(steps)
                .with("zones", fatal)
                .with("voters", voters)
                .with("votersInZone", crowd.size());
    }

    /**
     * Proposes one more voter if their number is even, and otherwise to move one out of the crowded
     * zone. Either way their number is then odd, and a zone may have half of it, rounded down.
     */
    private static Step change(ClusterView view, Zones<NodeView> zones, List<NodeView> crowd) {
        int voters = zones.voters().current().size();
        int most = voters / 2;
        boolean adds = voters % 2 == 0;
        String leaving = Collections.min(
                        crowd, Comparator.comparing(voter -> voter.name().equals(view.leader())))
                .name();
        for (NodeView learner : view.members()) {
            String zone = ZoneReport.zone(learner);
            if (learner.isLearner()
                    && view.fitness(learner) == Fitness.FIT
                    && zone != null
                    && zones.votersIn(zone).size() < most) {
                Step vote = Step.of("promote the learner in zone " + zone + ":");
                return adds
                        ? vote.command("member", "promote", learner.name())
                        : vote.command("member", "replace", leaving, learner.name());
            }
        }
        List<String> places = new ArrayList<>();
        zones.names().stream()
                .filter(zone -> zones.votersIn(zone).size() < most)
                .forEach(zone -> places.add("zone " + zone));
        places.add("a new zone");
        return adds
                ? Step.of("add a voter in " + Phrases.or(places) + ":")
                        .command("member", "add", "ID", "HOST:PORT")
                : Step.of("move a voter to " + Phrases.or(places) + ":")
                        .command("member", "replace", leaving, "NEW", "HOST:PORT");
    }
}
