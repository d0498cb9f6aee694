package io.raftctl.lab.drill;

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
                    "Stop " + node + " and write without-" + node + "=1",
                    "the other two nodes have a leader and commit the write",
                    evidence -> {
                        cluster.stop(node);
                        write(evidence, "without-" + node, "1");
                        expectOneLeader(evidence, nodesExcept(node));
                    });
            runner.step(
                    "caught-up-" + node,
                    "Start " + node + " again",
                    node + " catches up, so another node can be stopped",
                    evidence -> restart(evidence, node));
        }
        readBackStep();
    }
}
