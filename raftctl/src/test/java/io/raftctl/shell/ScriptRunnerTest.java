package io.raftctl.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.Console;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Got;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Written;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code raftctl shell} with scripts from a file or standard input, against a fake cluster.
 */
class ScriptRunnerTest {
    private final FakeCluster cluster = new FakeCluster();
    private final Map<ByteString, byte[]> store = new ConcurrentHashMap<>();

    @TempDir
    private Path dir;

    @BeforeEach
    void serve() {
        cluster.on(OpCase.PUT, (node, request, body) -> {
            store.put(request.getPut().getKey(), body);
            return Answer.of(Response.newBuilder()
                    .setWritten(Written.newBuilder().setRevision(store.size())));
        });
        cluster.on(OpCase.GET, (node, request, body) -> {
            byte[] value = store.get(request.getGet().getKey());
            return value == null
                    ? Answer.failed(ErrorCode.NOT_FOUND, "absent")
                    : new Answer(Response.newBuilder().setGot(Got.getDefaultInstance()), value);
        });
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Result stdin(String lines, String... options) {
        String[] words = new String[options.length + 1];
        System.arraycopy(options, 0, words, 0, options.length);
        words[options.length] = "shell";
        return cluster.cli().stdin(lines).run(words);
    }

    private Result file(String lines) throws IOException {
        Path script = Files.writeString(dir.resolve("seed"), lines);
        return cluster.cli().stdin("from outside").run("shell", "-f", "" + script);
    }

    @Test
    void linesRunInOrder() {
        Result result = stdin("""
                # a comment, and a blank line

                kv put a 1
                raftctl kv put 'two words' "x
                y"
                kv get two\\ words
                kv \\
                  get a""");
        assertThat(result.err()).isEmpty();
        assertThat(result.out()).isEqualTo("1\n2\nx\ny\n1\n");
        assertThat(result.exit()).isZero();
    }

    @Test
    void stopsAtFirstFailureAndReportsItsLine() throws IOException {
        Result result = file("kv put a 1\n\nkv get nope\nkv get a\n");
        assertThat(result.exit()).isEqualTo(7);
        assertThat(result.out()).isEqualTo("1\n");
        assertThat(result.err())
                .isEqualTo("raftctl: " + dir.resolve("seed") + ":3: key 'nope' does not exist\n");
        assertThat(stdin("kv put a 1\nkv frobnicate\n").err())
                .startsWith("raftctl: stdin:2: ")
                .contains("frobnicate");
    }

    @Test
    void reportsLineOfVerbThatFailsWithoutMessage() {
        cluster.lag(cluster.node(2), 20_000);
        Result result = stdin("version\nhealth\nversion\n");
        assertThat(result.exit()).isEqualTo(5);
        assertThat(result.err()).isEqualTo("raftctl: stdin:2: the command exited with code 5\n");
    }

    @Test
    void printsErrorAsOneObjectInJsonMode() {
        Result result = stdin("kv put a 1\nkv get nope\n", "-o", "json");
        assertThat(result.exit()).isEqualTo(7);
        assertThat(result.error().get("error").getAsString()).isEqualTo("NOT_FOUND");
        assertThat(result.error().get("message").getAsString()).startsWith("stdin:2: ");
    }

    @Test
    void reportsSyntaxErrorWithLineAndColumn() {
        Result open = stdin("version\nkv put a 'x\ny\n");
        assertThat(open.exit()).isEqualTo(2);
        assertThat(open.err()).isEqualTo("""
                raftctl: stdin:2: column 10: the opening ' is not closed
                  next: add the closing '
                """);
        Result pipe = stdin("kv put a 'x\ny' | cat\n");
        assertThat(pipe.exit()).isEqualTo(2);
        assertThat(pipe.err()).isEqualTo("""
                raftctl: stdin:2: column 4: '|' is not supported in raftctl shell
                  next: put it in quotes if it is part of a key or a value
                """);
        assertThat(store).isEmpty();
    }

    @Test
    void invalidUtf8IsUsageError() throws IOException {
        Path script = dir.resolve("seed");
        Files.write(script, "version\nkv put a \u00e9\n".getBytes(StandardCharsets.ISO_8859_1));
        Result result = new Cli().run("shell", "-f", script.toString());
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err())
                .isEqualTo("raftctl: " + script + ":2: the line is not valid UTF-8 text\n"
                        + "  next: save the file as UTF-8\n");
    }

    @Test
    void reportsMissingOrUnreadableScript() {
        Result result = new Cli().run("shell", "-f", "/no/such");
        assertThat(result.exit()).isEqualTo(7);
        assertThat(result.err())
                .startsWith("raftctl: cannot read /no/such: No such file or directory\n  next:");
        Result directory = new Cli().run("shell", "-f", dir.toString());
        assertThat(directory.exit()).isEqualTo(1);
        assertThat(directory.err()).contains("cannot read " + dir);
    }

    @Test
    void verbCanReadRestOfStdinAsItsInput() {
        Result result = stdin("kv put a -\nthe rest\nis a value");
        assertThat(result.err()).isEmpty();
        assertThat(store.get(ByteString.copyFromUtf8("a")))
                .asString()
                .isEqualTo("the rest\nis a value");
    }

    @Test
    void verbsInScriptFileShareStdin() throws IOException {
        Result result = file("kv put a -\nkv put b -\nkv get a\n");
        assertThat(result.err()).isEqualTo("stdin is empty, so the value is empty\n");
        assertThat(result.out()).isEqualTo("1\n2\nfrom outside\n");
        assertThat(store.get(ByteString.copyFromUtf8("b"))).isEmpty();
    }

    @Test
    void confirmationInScriptRequiresYesFlag() {
        Result result = stdin("member remove n3\n");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).startsWith("raftctl: stdin:1: ").contains("--yes");
        assertThat(stdin("member remove n3\n", "--yes").exit()).isZero();
        assertThat(cluster.members(true)).containsExactly("n1", "n2");
    }

    @Test
    void exitStopsScriptWithCodeZero() {
        assertThat(stdin("version\nexit\nkv frobnicate\n").exit()).isZero();
        assertThat(stdin("quit\n").exit()).isZero();
        assertThat(stdin("").exit()).isZero();
        Result result = stdin("exit 3\n");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("exit takes no arguments");
    }

    @Test
    void shellOptionsAreDefaultsForEachLine() {
        Result result = stdin("version\nversion -o table\nversion\n", "-o", "jsonl");
        assertThat(result.out().lines().toList())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("{"),
                        line -> assertThat(line).startsWith("raftctl"),
                        line -> assertThat(line).startsWith("{"));
        Result elsewhere = stdin("kv put a 1 -e " + cluster.node(1).address() + "\n", "-e", "x:1");
        assertThat(elsewhere.exit()).isZero();
        assertThat(stdin("version\n", "-e", "nowhere").exit()).isEqualTo(2);
    }

    @Test
    void rejectsNestedShell() {
        Result result = stdin("shell\n");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("cannot start a shell inside raftctl shell");
        assertThat(stdin("shell --help\n").out()).contains("Examples:");
    }

    @Test
    void stopsWhenOutputPipeIsClosed() {
        OutputStream head = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("Broken pipe");
            }
        };
        byte[] lines = "kv put a 1\nkv put b 2\nkv put c 3\n".getBytes(StandardCharsets.UTF_8);
        Console script = new Console(
                new ByteArrayInputStream(lines),
                head,
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
                Map.of("RAFTCTL_ENDPOINTS", cluster.endpoints()));
        assertThat(Cli.RUNNER.run(script, "shell")).isZero();
        assertThat(store).hasSize(1);
    }

    @Test
    void lineMayContainTheReplacementCharacter() throws IOException {
        Path file = Files.writeString(dir.resolve("seed"), "kv put a \ufffd\nkv get a\n");
        assertThat(cluster.cli().run("shell", file.toString()).out()).isEqualTo("1\n\ufffd\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void resultDoesNotDependOnHowScriptWasSaved(String charset) throws IOException {
        String script = "# it's a seed\nkv put a 'ä\nb'\n \nkv \\\n get a\t\nEXIT\nnonsense\n";
        for (String mark : List.of("", "\ufeff")) {
            for (String lineEnd : List.of("\n", "\r\n", "\r")) {
                Path file = Files.writeString(
                        dir.resolve("seed"),
                        mark + script.replace("\n", lineEnd),
                        Charset.forName(charset));
                Result result = cluster.cli().run("shell", file.toString());
                assertThat(result.err()).isEmpty();
                assertThat(result.out()).isEqualTo("1\nä\nb\n");
            }
        }
    }

    @Test
    void windowsLineEndOnStdinIsNotPartOfValue() {
        assertThat(cluster.cli()
                        .stdin("\ufeffkv put a 1\r\nkv get a\r\n")
                        .run("shell", "-")
                        .out())
                .isEqualTo("1\n1\n");
    }

    @Test
    void quotedCarriageReturnsInUnixScriptAreKept() {
        assertThat(stdin("kv put a 'x\r\ny\r'\"z\r\n\"\nkv get a\n").out())
                .isEqualTo("1\nx\r\ny\rz\r\n\n");
    }

    @Test
    void rejectsTwoScripts() {
        assertThat(new Cli().run("shell", "-f", "a", "b").err())
                .contains("two scripts were specified: a and b");
    }

    @Test
    void rejectsNonBreakingSpacesBetweenWordsButKeepsThemInValues() {
        assertThat(stdin("kv\u00a0get\u00a0a\n").err())
                .contains("stdin:1: the line contains non-breaking spaces");
        assertThat(stdin("kv put a 1\u00a0kg\nkv get a\n").out()).isEqualTo("1\n1\u00a0kg\n");
    }

    @Test
    void failureAfterAWriteSaysThatEarlierLinesHaveRun() {
        Result result = stdin("kv put a 1\nmember remove n3\n");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err())
                .contains("the earlier lines have run")
                .doesNotContain("nothing changed");
        assertThat(stdin("kv get a\nmember remove n3\n").err()).contains("nothing changed");
    }
}
