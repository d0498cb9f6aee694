package io.raftctl.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Console;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Written;
import io.raftd.testing.OwnThread;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the interactive shell by typing into a simulated terminal, with a fake cluster. */
@Tag("slow")
class InteractiveShellTest {
    private static final String CTRL_D = "\004";

    private final FakeCluster cluster = new FakeCluster();
    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final CountDownLatch requestArrived = new CountDownLatch(1);
    private final CountDownLatch mayRespond = new CountDownLatch(1);

    @TempDir
    private Path state;

    private LineDisciplineTerminal terminal;
    private CompletableFuture<Integer> shell;

    @BeforeEach
    void start() throws IOException {
        terminal = new LineDisciplineTerminal("test", "ansi", screen, UTF_8);
        terminal.setSize(Size.of(80, 24));
        Console console = new Console(
                InputStream.nullInputStream(),
                out,
                new PrintStream(err, true, UTF_8),
                Map.of(
                        "RAFTCTL_ENDPOINTS",
                        cluster.endpoints(),
                        "RAFTCTL_TIMEOUT",
                        "60s",
                        "RAFTCTL_STDIN_TTY",
                        "1",
                        "XDG_STATE_HOME",
                        state.toString()));
        shell = OwnThread.supply(() -> {
            try (ShellSession session = new ShellSession(Cli.globals(console))) {
                return new InteractiveShell(session, terminal, true).run();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }

    @AfterEach
    void close() throws IOException {
        mayRespond.countDown();
        terminal.close();
        cluster.close();
    }

    private void type(String text) throws IOException {
        terminal.processInputBytes(text.getBytes(UTF_8));
    }

    private static void awaitText(ByteArrayOutputStream stream, String text) {
        until(() -> stream.toString(UTF_8).contains(text));
    }

    private static void until(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(5))
                .until(condition);
    }

    /**
     * Waits until the prompt shows the cluster's state. Until then, the prompt may be redrawn at
     * any time.
     */
    private void awaitClusterInPrompt() {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(200))
                .until(() -> {
                    boolean seen = prompts() > 1;
                    type(seen ? "" : "\r");
                    return seen;
                });
    }

    private int prompts() {
        return screen.toString(UTF_8).split(" n1 healthy> ", -1).length;
    }

    private int exit() throws Exception {
        return shell.get(60, TimeUnit.SECONDS);
    }

    @Test
    void terminalSignalsTheWholeJobAtThePrompt() throws Exception {
        awaitText(screen, "> ");
        assertThat(terminal.getAttributes().getLocalFlag(LocalFlag.ICANON)).isFalse();
        assertThat(terminal.getAttributes().getLocalFlag(LocalFlag.ISIG)).isTrue();
        type(CTRL_D);
        assertThat(exit()).isZero();
    }

    @Test
    void runsCommandsUntilCtrlDAndSavesHistory() throws Exception {
        awaitClusterInPrompt();
        type("version\r");
        awaitText(out, "raftctl unpackaged");
        type("kv frobnicate\r");
        awaitText(err, "frobnicate");
        type("version | cat\r");
        awaitText(err, "column 9: '|' is not supported");
        type("member list -o jsonl\r");
        awaitText(out, "\"n3\"");
        type(CTRL_D);
        assertThat(exit()).isZero();
        assertThat(Files.readAllLines(state.resolve("raftctl/history")))
                .startsWith("version", "kv frobnicate")
                .hasSize(4);
    }

    @Test
    void ctrlCCancelsVerbButKeepsShellRunning() throws Exception {
        cluster.on(OpCase.PUT, (node, request, body) -> {
            requestArrived.countDown();
            awaitLatch(mayRespond);
            return Answer.of(Response.newBuilder().setWritten(Written.getDefaultInstance()));
        });
        type("kv put a 1\r");
        assertThat(requestArrived.await(60, TimeUnit.SECONDS)).isTrue();
        terminal.raise(Signal.INT);
        awaitText(err, "raftctl: interrupted after the request was sent; it may still");
        mayRespond.countDown();
        type("wait member-count=9\r");
        until(() -> {
            terminal.raise(Signal.INT);
            return err.toString(UTF_8).contains("raftctl: interrupted\n");
        });
        type("version\r");
        awaitText(out, "raftctl unpackaged");
        type("exit\r");
        assertThat(exit()).isZero();
    }

    @Test
    void ctrlCAtPromptClearsLine() throws Exception {
        awaitClusterInPrompt();
        type("kv frobnicate");
        awaitText(screen, "kv frobnicate");
        int before = prompts();
        terminal.raise(Signal.INT);
        until(() -> prompts() > before);
        type("version\r");
        awaitText(out, "raftctl unpackaged");
        type("quit\r");
        assertThat(exit()).isZero();
        assertThat(err.toString(UTF_8)).doesNotContain("frobnicate");
    }

    @Test
    void readsConfirmationsFromTerminal() throws Exception {
        type("member remove n3\r");
        awaitText(screen, "Remove n3? It can never rejoin with its old data. [y/N]");
        type("n\r");
        awaitText(err, "not confirmed");
        type("member remove n3\r");
        until(() -> screen.toString(UTF_8).split("\\[y/N]", -1).length > 2);
        terminal.raise(Signal.INT);
        awaitText(err, "interrupted; nothing changed");
        assertThat(cluster.members(true)).containsExactly("n1", "n2", "n3");
        type("member remove n3\r");
        until(() -> screen.toString(UTF_8).split("\\[y/N]", -1).length > 3);
        type("y\r");
        awaitText(out, "n3 is no longer a member");
        type("exit\r");
        assertThat(exit()).isZero();
    }

    private static void awaitLatch(CountDownLatch latch) {
        try {
            assertThat(latch.await(60, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }
}
