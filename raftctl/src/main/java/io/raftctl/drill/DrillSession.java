package io.raftctl.drill;

import io.raftctl.cli.Failure;
import io.raftctl.output.Output;
import io.raftd.protocol.ErrorCode;

/** One run of a drill that prints its steps to the command's output. */
record DrillSession(Drill drill, Output output) {
    /** Prints each step as it finishes. Fails with the name of the first false claim. */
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
