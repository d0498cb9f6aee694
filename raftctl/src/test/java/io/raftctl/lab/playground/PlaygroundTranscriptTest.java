package io.raftctl.lab.playground;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.GoldenTranscript;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cli.output.TextStyle;
import io.raftd.text.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the exact messages of {@code raftctl playground}. No node is started or contacted. */
class PlaygroundTranscriptTest {
    private static final PortLayout PORTS = new PortLayout(List.of(7001, 7002, 7003));

    @TempDir
    private Path state;

    private final Cli cli = new Cli();
    private final GoldenTranscript transcript = new GoldenTranscript();

    private void recordStart(boolean detach) {
        DirectoryOption directory = new DirectoryOption(new Syntax(), cli::globals);
        TextPage page = new TextPage(new TextStyle(false, true, false));
        UpOptions.ready(cli.globals(), directory, detach).text(page);
        transcript.add(
                "raftctl playground" + (detach ? " --detach" : ""),
                0,
                page.toString(),
                NodeLauncher.startMessage(directory.open().nodes()));
    }

    @Test
    void messagesMatchTranscript() throws IOException {
        String home = state.toRealPath().toString();
        cli.with("XDG_STATE_HOME", home);
        PORTS.write(Files.createDirectories(state.resolve("raftctl/playground")));
        recordStart(true);
        transcript.comment("RAFTCTL_ENDPOINTS names another cluster");
        cli.with("RAFTCTL_ENDPOINTS", "127.0.0.1:17001");
        recordStart(false);
        transcript.comment("all nodes are stopped");
        for (String words : List.of(
                "status",
                "down",
                "kill N1",
                "kill n1,n2 n1",
                "kill n9",
                "pause n1",
                "heal",
                "slow n1",
                "partition n1,n2,n3",
                "--nodes 10",
                "destroy --yes",
                "kill n1",
                "down")) {
            transcript.run(cli, ("playground " + words).split(" ", -1));
        }
        transcript.replacing(Pattern.quote(home), "/state").verify("playground");
    }

    @Test
    void mismatchNamesTheOptionToOmit() {
        PlaygroundException nodes =
                new RequestedLayout(5, null).mismatch(Path.of("DIR"), PORTS, "");
        assertThat(nodes).hasMessage("the playground in DIR has 3 nodes, not 5");
        assertThat(nodes.next())
                .map(Step::toString)
                .containsExactly("omit --nodes, or change --dir");
        PlaygroundException port = new RequestedLayout(3, 8001).mismatch(Path.of("DIR"), PORTS, "");
        assertThat(port).hasMessage("the playground in DIR has base port 7001, not 8001");
        assertThat(port.next())
                .map(Step::toString)
                .containsExactly("omit --base-port, or change --dir");
    }

    @Test
    void adviceQuotesTheDirectory() {
        assertThat(Playground.command(Path.of("/my tests"), "down"))
                .isEqualTo("raftctl playground down --dir '/my tests'");
    }
}
