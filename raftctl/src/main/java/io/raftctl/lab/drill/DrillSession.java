package io.raftctl.lab.drill;

import io.raftctl.cli.Failure;
import io.raftctl.cli.output.Output;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;

/** Runs a failure drill once and prints the drill's steps to the command's output. */
record DrillSession(Drill drill, Output output) {
    /**
     * Prints each step as it finishes. Each step checks a claim about the cluster. At the first
     * false claim, this method throws a failure that names the claim.
     */
    void run(DrillCluster cluster) {
        StepPrinter printer = new StepPrinter(drill.name(), output);
        try {
            drill.run(cluster, new DrillRunner(printer));
        } catch (FailedClaim e) {
            throw new Failure(ErrorCode.FAILED, "drill " + drill.name() + ": " + e.getMessage())
                    .withDetails(e.details())
                    .withNext(Step.note("to inspect the cluster:")
                            .command("drill", drill.name(), "--keep"));
        } finally {
            printer.end();
        }
    }
}
