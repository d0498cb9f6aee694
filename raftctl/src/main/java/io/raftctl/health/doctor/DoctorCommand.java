package io.raftctl.health.doctor;

import io.raftctl.cli.Effect;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.MaxLagOption;

/** {@code raftctl doctor} diagnoses a cluster and suggests a command for each problem found. */
public final class DoctorCommand extends Verb {
    private final MaxLagOption lagOption = new MaxLagOption(syntax);

    public DoctorCommand() {
        super(Effect.READS_CLUSTER, """
                Find problems and show what to do about them
                Polls every node. If anything looks wrong, polls again a second later to confirm
                it. Also reads the events that the nodes recorded. Changes nothing.
                Each cause is shown once, with a severity, a stable code and a next step. Use -o
                wide to see all findings, the measured values and the checks.

                Exit codes:
                  0  no findings, or only notes
                  3  no node answers
                  5  a warning or an error
                  9  diverged: nodes have conflicting data
                $ raftctl doctor
                $ raftctl doctor -o wide
                $ raftctl doctor --max-lag 100 -o json
                $ raftctl -e 10.0.0.1:7001 doctor
                """);
    }

    @Override
    protected void run() {
        long maxLag = lagOption.entries();
        try (FactCollector collector = new FactCollector(globals(), maxLag)) {
            Diagnosis diagnosis = PlaygroundAdvice.adapt(collector.examine(), globals());
            print(new DiagnosisDocument(diagnosis, SuggestedCommands.of(globals())));
            exitWith(diagnosis.result().exit());
        }
    }
}
