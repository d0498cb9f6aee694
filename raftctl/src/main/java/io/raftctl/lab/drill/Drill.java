package io.raftctl.lab.drill;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * A scripted exercise that disrupts a local cluster and checks how the cluster responds.
 *
 * @param name the name on the command line
 * @param about a one-line summary for the help
 * @param details what the drill does and checks, for the help
 * @param setup the cluster that the drill needs
 * @param scenario creates the steps for one run
 */
record Drill(
        String name,
        String about,
        String details,
        DrillSetup setup,
        BiFunction<DrillCluster, DrillRunner, DrillScenario> scenario) {
    /** Returns all drills, in the order used by the help text. */
    static List<Drill> all() {
        DrillSetup threeNodes = new DrillSetup(3, Map.of(), Set.of());
        return List.of(
                new Drill(
                        "split-brain",
                        "Two nodes claim to be the leader",
                        "Cuts the leader off from the majority, which elects a new leader. Checks"
                                + " that the old leader cannot commit.",
                        SplitBrainDrill.SETUP,
                        SplitBrainDrill::new),
                new Drill(
                        "leader-loss",
                        "The leader is killed",
                        "Checks that another node takes over and accepts writes.",
                        threeNodes,
                        LeaderLossDrill::new),
                new Drill(
                        "lagging-follower",
                        "A follower falls behind",
                        "Cuts a follower off from the other nodes. Checks that the follower"
                                + " later catches up without an election.",
                        threeNodes,
                        LaggingFollowerDrill::new),
                new Drill(
                        "rolling-restart",
                        "Each node restarts in turn",
                        "Checks that writes succeed while each node is down.",
                        threeNodes,
                        RollingRestartDrill::new),
                new Drill(
                        "membership",
                        "Nodes join and leave",
                        "Adds a fourth node and removes the leader. Checks that writes still"
                                + " succeed.",
                        MembershipDrill.SETUP,
                        MembershipDrill::new),
                new Drill(
                        "quorum-loss",
                        "Two of three nodes are killed",
                        "Checks that no write succeeds until one of the killed nodes is" + " back.",
                        threeNodes,
                        QuorumLossDrill::new));
    }

    /**
     * Runs the drill. Throws {@link FailedClaim} as soon as the cluster does not behave as
     * expected.
     */
    void run(DrillCluster cluster, DrillRunner runner) {
        scenario.apply(cluster, runner).run();
    }
}
