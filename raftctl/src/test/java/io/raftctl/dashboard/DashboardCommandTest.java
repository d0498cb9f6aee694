package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cluster.TrialRead;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.dashboard.model.Poll;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.EventsPage;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the options and exit codes of {@code raftctl dashboard} without a real terminal. */
class DashboardCommandTest {
    private final FakeCluster cluster = new FakeCluster();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        cluster.close();
    }

    private Cli cli() {
        cluster.on(
                OpCase.EVENTS_READ,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setEvents(EventsPage.newBuilder().setNode(node.id()))));
        return cluster.cli().with("LC_ALL", "C.UTF-8");
    }

    private Cli terminal() {
        return cli().with("RAFTCTL_STDIN_TTY", "1")
                .with("RAFTCTL_STDOUT_TTY", "1")
                .with("TERM", "xterm");
    }

    private Path recording() {
        Path file = directory.resolve("recording");
        try (RecordingWriter recorder = RecordingWriter.create(file, Duration.ofSeconds(1))) {
            recorder.add(
                    Poll.of(null, 5, List.of(), List.of(), Map.of(), null, TrialRead.NO_PROBLEM));
            recorder.add(
                    Poll.of(null, 6, List.of(), List.of(), Map.of(), null, TrialRead.NO_PROBLEM));
        }
        return file;
    }

    @Test
    void onceNeedsNoTerminal() {
        Result result = cli().with("COLUMNS", "90").with("LINES", "30").run("dashboard", "--once");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out()).doesNotContain("\033");
        assertThat(result.out().lines())
                .hasSize(30)
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(90));
        assertThat(result.err()).isEmpty();
        assertThat(cli().run("dashboard", "--once").out().lines()).hasSize(24);
    }

    @Test
    void onceExitsWith3WhenNoNodeAnswers() {
        cluster.close();
        Result result = cli().run("dashboard", "--once");
        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.out().lines()).hasSize(24);
    }

    @Test
    void suggestsAlternativesWithoutUsableTerminal() {
        Result result = cli().with("RAFTCTL_STDIN_TTY", "1").run("dashboard");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err())
                .contains("the dashboard needs a terminal\n  next: raftctl dashboard --once");
        Result in = cli().with("RAFTCTL_STDOUT_TTY", "1").run("dashboard", "--readonly");
        assertThat(in.exit()).isEqualTo(2);
        Result dumb = terminal().with("TERM", "dumb").run("dashboard");
        assertThat(dumb.exit()).isEqualTo(2);
        assertThat(dumb.err()).contains("TERM");
        Result shell = cli().stdin("dashboard --readonly\n").run("shell");
        assertThat(shell.exit()).isEqualTo(2);
        assertThat(shell.err()).contains("inside raftctl shell");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--refresh 99ms | --interval 99ms is out of range: it must be between 100ms and 1m",
                "--refresh 61s | --interval 61s is out of range: it must be between 100ms and 1m",
                "--refresh soon | is not a duration",
                "--view votes | next: overview, elections,",
                "--view -1 | --view -1 is invalid: it must be a view name or a number",
                "--view 10 | --view 10 is invalid: it must be a view name or a number",
                "--replay f --record g | --replay cannot be used with --record",
                "--replay f -e h:1 | --replay cannot be used with --endpoints",
                "--once --record f | --once cannot be used with --record",
                "--replay - | next: add --once"
            })
    void rejectsInvalidOptions(String options, String message) {
        List<String> words = Arrays.asList(("dashboard " + options).split(" "));
        Result result = terminal().run(words.toArray(String[]::new));
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains(message);
    }

    @Test
    void recordRequiresNewFileInExistingDirectory() throws IOException {
        Path file = Files.writeString(directory.resolve("there"), "mine");
        Result result = terminal().run("dashboard", "--record", file.toString());
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.err()).contains(file + " exists");
        assertThat(file).hasContent("mine");
        Path lost = directory.resolve("no/where");
        assertThat(terminal().run("dashboard", "--record", lost.toString()).exit())
                .isEqualTo(7);
    }

    @Test
    void replayNeedsNoCluster() throws IOException {
        Path file = recording();
        Result result = new Cli().run("dashboard", "--once", "--replay", file.toString());
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out().lines()).hasSize(24);
        assertThat(result.err()).isEmpty();
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 5));
        Result cut = new Cli().run("dashboard", "--once", "--replay", file.toString());
        assertThat(cut.exit()).isZero();
        assertThat(cut.err()).contains(file + ":3: the last line is incomplete");
        Files.writeString(file, "{}\n{}\n");
        Result none = new Cli().run("dashboard", "--once", "--replay", file.toString());
        assertThat(none.exit()).isEqualTo(2);
        Result missing = new Cli().run("dashboard", "--once", "--replay", file + "x");
        assertThat(missing.exit()).isEqualTo(7);
    }

    @Test
    void detectsUtf8FromLocale() {
        assertThat(new TerminalEnvironment(Map.of("LANG", "de_DE.UTF-8")).isUtf8())
                .isTrue();
        assertThat(new TerminalEnvironment(Map.of("LANG", "de_DE.utf8", "LC_ALL", "")).isUtf8())
                .isTrue();
        assertThat(new TerminalEnvironment(Map.of("LANG", "C.UTF-8", "LC_ALL", "C")).isUtf8())
                .isFalse();
        assertThat(new TerminalEnvironment(Map.of("LANG", "C.UTF-8", "LC_CTYPE", "C")).isUtf8())
                .isFalse();
        assertThat(new TerminalEnvironment(Map.of()).isUtf8()).isFalse();
        assertThat(new TerminalEnvironment(Map.of("RAFTCTL_LOCALE", "C", "LC_ALL", "C.UTF-8"))
                        .isUtf8())
                .isFalse();
    }

    @Test
    void readsScreenSizeFromEnvironment() {
        assertThat(new TerminalEnvironment(Map.of("COLUMNS", "132")).columns()).isEqualTo(132);
        assertThat(new TerminalEnvironment(Map.of("COLUMNS", "x", "LINES", "-3")).columns())
                .isEqualTo(80);
        assertThat(new TerminalEnvironment(Map.of("LINES", "0")).rows()).isEqualTo(24);
        assertThat(new TerminalEnvironment(Map.of("LINES", "9999")).rows()).isEqualTo(1000);
    }

    @Test
    void showsItsOwnClusterWhenMostNodesReportAnother() {
        UUID other = UUID.fromString("ffffffff-0000-0000-0000-000000000001");
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(
                                node == cluster.node(1)
                                        ? node.status()
                                        : node.status().setCluster(Uuids.bytes(other)))));
        String own = Uuids.uuid(cluster.node(1).status().getCluster()).toString();
        Result result = cli().with("COLUMNS", "120").run("dashboard", "--once", "--cluster", own);
        assertThat(result.out().lines().toList().get(1)).contains(own.substring(0, 8));
    }

    @Test
    void dashAsFileNameRecordsToStdoutAndReplaysFromStdin() {
        ByteArrayOutputStream pipe = new ByteArrayOutputStream() {
            @Override
            public void flush() throws IOException {
                if (toString(StandardCharsets.UTF_8).lines().count() > 1) {
                    throw new IOException("Broken pipe");
                }
            }
        };
        assertThat(cli().run(pipe, "dashboard", "--record", "-").exit()).isZero();
        Result result = new Cli()
                .stdin(pipe.toString(StandardCharsets.UTF_8))
                .run("dashboard", "--once", "--replay", "-");
        assertThat(result.out()).as(result.err()).contains("HEALTHY   leader n1");
        assertThat(Path.of("-")).doesNotExist();
    }

    @Test
    void onceShowsEventsFromTheStartOfLongRecording() {
        Path file = directory.resolve("long");
        NodeEvent event = new NodeEvent(0, "n1", 1, "stopping", 1, Map.of());
        try (RecordingWriter recorder = RecordingWriter.create(file, Duration.ofSeconds(1))) {
            for (int i = 0; i < 1000; i++) {
                recorder.add(Poll.of(
                        null,
                        i,
                        List.of(),
                        i == 0 ? List.of(event) : List.of(),
                        Map.of(),
                        null,
                        TrialRead.NO_PROBLEM));
            }
        }
        assertThat(new Cli()
                        .run("dashboard", "--once", "--replay", file.toString())
                        .out())
                .contains("n1  stopped on request");
    }

    @Test
    void viewsAreNamedAsTheirTabs() {
        String file = "--replay=" + recording();
        Cli cli = cli().with("COLUMNS", "160");
        for (StartView view : StartView.values()) {
            assertThat(cli.run("dashboard", "--once", file, "--view=" + view).out())
                    .containsIgnoringCase(view.number() + " " + view)
                    .isEqualTo(cli.run("dashboard", "--once", file, "--view=" + view.number())
                            .out());
        }
    }
}
