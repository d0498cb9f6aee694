package io.raftctl.drill;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * A scripted exercise that disrupts a local cluster and checks how the cluster responds.
 *
 * @param name the name on the command line
 * @param about a one-line summary for the help
 * @param setup the cluster that the drill needs
 * @param scenario creates the steps for one run
 */
record Drill(
        String name,
        String about,
        DrillSetup setup,
        BiFunction<DrillCluster, DrillRunner, DrillScenario> scenario) {
    /** Returns all drills, in the order used by the help text. */
    static List<Drill> all() {
        DrillSetup threeNodes = new DrillSetup(3, Map.of(), Set.of());
        return List.of(
                new Drill(
                        "split-brain",
                        "two nodes think they lead; nothing acknowledged is lost",
                        SplitBrainDrill.SETUP,
                        SplitBrainDrill::new),
                new Drill(
                        "leader-loss",
                        "the leader is killed; another takes over",
                        threeNodes,
                        LeaderLossDrill::new),
                new Drill(
                        "lagging-follower",
                        "a follower is cut off, falls behind, and catches up",
                        threeNodes,
                        LaggingFollowerDrill::new),
                new Drill(
                        "rolling-restart",
                        "each node is restarted in its turn, and writes go on",
                        threeNodes,
                        RollingRestartDrill::new),
                new Drill(
                        "membership",
                        "a fourth node is admitted, and the leader is removed",
                        MembershipDrill.SETUP,
                        MembershipDrill::new),
                new Drill(
                        "quorum-loss",
                        "two of three nodes are killed; nothing is acknowledged",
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
