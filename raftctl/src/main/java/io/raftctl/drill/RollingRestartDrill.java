package io.raftctl.drill;

/** A drill that restarts the nodes one at a time and checks that writes keep succeeding. */
final class RollingRestartDrill extends DrillScenario {
    RollingRestartDrill(DrillCluster cluster, DrillRunner runner) {
        super(cluster, runner);
    }

    @Override
    void run() {
        firstWriteStep();
        for (String node : cluster.nodes()) {
            runner.step(
                    "goes-on-without-" + node,
                    "stops " + node + ", and writes without-" + node + "=1",
                    "the other two agree on a leader, and acknowledge it",
                    evidence -> {
                        cluster.stop(node);
                        write(evidence, "without-" + node, "1");
                        expectOneLeader(evidence, nodesExcept(node));
                    });
            runner.step(
                    "caught-up-" + node,
                    "starts " + node + " again",
                    "it catches up, so that the next one may be stopped",
                    evidence -> restart(evidence, node));
        }
        readBackStep();
    }
}
