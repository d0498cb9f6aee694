package io.raftctl.lab.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.Cli;
import io.raftctl.cli.GoldenTranscript;
import io.raftctl.cli.output.Output;
import io.raftctl.cli.output.OutputFormat;
import io.raftctl.cli.output.TextStyle;
import java.io.ByteArrayOutputStream;
import org.junit.jupiter.api.Test;

/** Checks the exact text of every step of {@code raftctl drill}, using an in-memory cluster. */
class DrillTranscriptTest {
    @Test
    void everyDrillNarratesItsSteps() {
        GoldenTranscript transcript = new GoldenTranscript()
                .replacing("Passed in .*", "Passed in N ms")
                .run(new Cli(), "drill", "list");
        for (Drill drill : Drill.all()) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            Output output = new Output(out, OutputFormat.TABLE, new TextStyle(false, true, false));
            new DrillSession(drill, output).run(new ModelCluster(drill.setup()));
            transcript.add(
                    "raftctl drill " + drill.name(), 0, out.toString(UTF_8).strip(), "");
        }
        transcript.verify("drill");
    }
}
