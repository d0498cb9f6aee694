package io.raftctl.doctor;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.output.OutputFormat;

import java.util.concurrent.Callable;

/** {@code raftctl doctor} diagnoses a cluster and suggests a command for each problem found. */
public final class DoctorCommand extends Verb implements Callable<Integer> {
    private long maxLag = ClusterProbe.MAX_LAG;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Examines the cluster: asks every node twice, a second apart, compares"
                        + " what they say,"
                        + " and reads their journals. Changes nothing.",
                "Each finding has a code that stays, its nodes, the numbers it rests on, and the"
                        + " command to type next.",
                "Exit code 0: nothing found, or nothing but notes; 5: degraded or"
                        + " unavailable; 3: no"
                        + " node answers; 9: replicas have diverged.");
        syntax.option("--max-lag")
                .label("N")
                .about("entries that a voter may be behind the leader (default 10000)")
                .takes(Long.class, value -> maxLag = value);
        syntax.examples(
                "raftctl doctor",
                "raftctl doctor -o wide                  also what was looked into",
                "raftctl doctor --max-lag 100 -o json",
                "raftctl -e 10.0.0.1:7001 doctor");
    }

    @Override
    public Integer call() {
        if (maxLag < 0) {
            throw Failure.usage("--max-lag " + maxLag + " < 0");
        }
        try (FactCollector collector = new FactCollector(globals(), maxLag)) {
            Diagnosis diagnosis = Diagnosis.of(collector.examine());
            globals()
                    .output()
                    .print(new DiagnosisDocument(
                            diagnosis,
                            globals().endpointsOption(),
                            globals().format() == OutputFormat.WIDE));
            return diagnosis.verdict().exit();
        }
    }
}
