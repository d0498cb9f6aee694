package io.raftctl.drill;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** A rehearsal of something that can go wrong. */
public interface Drill {
    /** All that there are, in the order of the help. */
    static List<Drill> all() {
        return List.of(
                new SplitBrainDrill(),
                new LeaderLossDrill(),
                new LaggingFollowerDrill(),
                new RollingRestartDrill(),
                new MembershipDrill(),
                new QuorumLossDrill());
    }

    /** As it is called on a command line. */
    String name();

    /** In a line. */
    String about();

    default DrillSetup cast() {
        return new DrillSetup(3, Map.of(), Set.of());
    }

    /** Throws {@link FailedClaim} at the first claim that is false. */
    void play(DrillCluster cluster, DrillRunner rehearsal);
}
