package io.raftctl.backup.recover;

import io.raftctl.cli.Cli;
import io.raftctl.cli.GoldenTranscript;
import io.raftctl.storage.files.SampleCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the output of {@code raftctl recover} with golden transcripts. */
class RecoverTranscriptTest {
    private final GoldenTranscript transcript = new GoldenTranscript();

    @TempDir
    private Path dir;

    /** Runs command lines, in which {@code ~} stands for the temporary directory. */
    private void run(Cli cli, String... lines) {
        transcript.replacing(Pattern.quote(dir + "/"), "");
        for (String line : lines) {
            transcript.run(
                    cli,
                    Stream.of(line.split(" "))
                            .map(word -> word.replace("~", dir.toString()))
                            .toArray(String[]::new));
        }
    }

    private static Cli confirming(Cli cli) {
        return cli.with("RAFTCTL_STDIN_TTY", "1").stdin("y\n");
    }

    @BeforeEach
    void stopTwoOfThreeNodes() throws IOException {
        dir = dir.toRealPath();
        transcript.replacing("Created cluster \\w{8}", "Created cluster d01c22c8");
        for (String node : List.of("n1", "n2")) {
            new SampleCluster().stopped(dir.resolve(node), node, 40);
            survey(node);
        }
    }

    private String survey(String node) throws IOException {
        String text = new Cli()
                .run("recover", "survey", "--data-dir", dir + "/" + node)
                .out();
        Files.writeString(dir.resolve(node + ".survey"), text);
        return text;
    }

    @Test
    void recoversFromOneSurvivingNode() {
        String apply = "recover apply ~/rescue.plan --data-dir ~/n2";
        run(
                confirming(new Cli()),
                "recover plan ~/n2.survey --plan ~/rescue.plan",
                "recover apply ~/rescue.plan --data-dir ~/n1",
                apply + " --dry-run",
                apply,
                apply);
        transcript.verify("recover");
    }

    @Test
    void recoversWhenOneOfTwoSurvivorsIsDamaged() throws IOException {
        Files.delete(dir.resolve("n1/hardstate"));
        survey("n1");
        run(
                confirming(new Cli()),
                "recover plan ~/n1.survey ~/n2.survey -o ~/rescue.plan",
                "recover apply ~/rescue.plan --data-dir ~/n1");
        transcript.verify("recover-damaged");
    }

    @Test
    void explainsMistakes() throws IOException {
        String text = survey("n2");
        Files.writeString(dir.resolve("edited"), text.replace("7002", "7005"));
        Files.writeString(dir.resolve("cut"), text.substring(0, 99));
        Files.writeString(
                dir.resolve("latin"), text.replace("n2", "ä"), StandardCharsets.ISO_8859_1);
        for (String surveys : List.of(
                "~/n1.survey ~/n2.survey",
                "~/edited",
                "~/cut",
                "~/latin",
                "~/n2",
                "-",
                "- -",
                "~/n2.survey -o yaml")) {
            run(new Cli(), "recover plan " + surveys + " --plan ~/rescue.plan");
        }
        run(new Cli(), "recover plan ~/n2.survey", "recover apply ~/n2.survey --data-dir ~/n2");
        transcript.verify("recover-mistakes");
    }
}
