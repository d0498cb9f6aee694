package io.raftctl.drill;

import io.raftctl.cli.Failure;
import io.raftctl.output.Output;
import io.raftd.protocol.ErrorCode;

/** A drill before an audience. */
record DrillSession(Drill drill, Output output) {
    /** Tells each step as it is played; fails at the first claim that is false, naming it. */
    void run(DrillCluster cluster) {
        StepPrinter printer = new StepPrinter(drill.name(), output);
        try {
            drill.run(cluster, new DrillRunner(printer));
        } catch (FailedClaim e) {
            throw new Failure(ErrorCode.FAILED, "drill " + drill.name() + ": " + e.getMessage());
        } finally {
            printer.end();
        }
    }
}
