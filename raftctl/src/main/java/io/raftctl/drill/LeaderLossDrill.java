package io.raftctl.drill;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The leader dies; another takes over, and has all that was acknowledged. */
final class LeaderLossDrill implements Drill {
    private static final int NEEDED = 2;

    @Override
    public String name() {
        return "leader-loss";
    }

    @Override
    public String about() {
        return "the leader is killed; another takes over";
    }

    @Override
    public void play(DrillCluster cluster, DrillRunner rehearsal) {
        new Play(new DrillContext(cluster), rehearsal).all();
    }

    private static final class Play {
        private final DrillContext scene;
        private final DrillCluster cluster;
        private final DrillRunner rehearsal;
        private @Nullable NodeReport lost;

        Play(DrillContext scene, DrillRunner rehearsal) {
            this.scene = scene;
            this.cluster = scene.cluster;
            this.rehearsal = rehearsal;
        }

        void all() {
            rehearsal.step(
                    "one-leader",
                    "writes before=1",
                    "one node leads, and the write is acknowledged",
                    evidence -> {
                        scene.write(evidence, "before", "1");
                        lost = scene.unite(evidence, cluster.nodes());
                    });
            String id = lost == null ? "" : lost.id();
            rehearsal.step(
                    "successor-elected",
                    "kills " + id + ", the leader",
                    "another one leads, in a newer term, with the votes of both that are left",
                    evidence -> successor(evidence, id));
            rehearsal.step(
                    "service-goes-on",
                    "writes after=2",
                    "two of three nodes are enough to acknowledge it",
                    evidence -> scene.write(evidence, "after", "2"));
            rehearsal.step(
                    "back-as-a-follower",
                    "starts " + id + " again",
                    "it follows, and gets what it missed",
                    evidence -> {
                        cluster.start(id);
                        scene.unite(evidence, cluster.nodes());
                        scene.compareLogs(evidence, cluster.nodes());
                    });
            rehearsal.step(
                    "nothing-acknowledged-is-lost",
                    "reads all keys, linearizably",
                    "what was acknowledged is there",
                    scene::readAll);
        }

        private void successor(Evidence evidence, String id) {
            cluster.kill(id);
            List<String> left =
                    cluster.nodes().stream().filter(node -> !node.equals(id)).toList();
            NodeReport leader = scene.unite(evidence, left);
            long term = lost == null ? 0 : lost.term();
            evidence.expect(
                    leader != null && leader.term() > term,
                    leader == null
                            ? "they do not agree on one leader"
                            : leader.id() + " leads in term " + leader.term() + "; " + id
                                    + " did in term " + term);
            DrillContext.Elected elected = scene.elected(left, NEEDED);
            evidence.expect(
                    elected != null,
                    elected == null
                            ? "none has " + NEEDED + " votes"
                            : elected.leader().id() + " has " + elected.votes()
                                    + " of 3 votes in term " + elected.leader().term() + ", and "
                                    + NEEDED + " are needed");
        }
    }
}
