package io.raftctl.dashboard.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.ui.Dashboard;
import java.io.ByteArrayOutputStream;
import java.io.IOError;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jline.terminal.Attributes;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the dashboard on a fake terminal to test how keystrokes and signals are handled. Every test
 * also checks that the terminal's settings are restored afterwards.
 */
@Tag("slow")
class DashboardTerminalTest {
    private static final String ENTERED = "\033[?1049h";
    private static final String RESTORED = "\033[0m\033[?25h\033[?1049l";

    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private final PipedOutputStream keys = new PipedOutputStream();
    private final UiEventQueue queue = new UiEventQueue();
    private final CompletableFuture<DashboardTerminal.ExitReason> end = new CompletableFuture<>();

    private FakeTerminal system;
    private DashboardTerminal terminal;

    @BeforeEach
    void open() throws IOException {
        system = new FakeTerminal();
        system.setSize(Size.of(80, 24));
        terminal = new DashboardTerminal(system, new PipedInputStream(keys), screen, queue);
        terminal.begin();
    }

    @AfterEach
    void close() {
        terminal.close();
        assertThat(screen.toString(UTF_8)).endsWith(RESTORED).containsOnlyOnce("\033[?1049l");
        assertThat(system.modes().getLocalFlag(LocalFlag.ICANON)).isTrue();
    }

    /** A terminal whose attributes remain readable after it is closed. */
    private static final class FakeTerminal extends LineDisciplineTerminal {
        boolean hungUp;

        FakeTerminal() throws IOException {
            super("test", "xterm", OutputStream.nullOutputStream(), UTF_8);
        }

        @Override
        public void setAttributes(Attributes modes) {
            if (hungUp) {
                throw new IOError(new IOException("Input/output error"));
            }
            super.setAttributes(modes);
        }

        Attributes modes() {
            return attributes;
        }
    }

    private void run() {
        Dashboard dashboard = new Dashboard(
                new DashboardOptions(true, false, true, null, 100, null),
                new NoActions(),
                null,
                null);
        end.completeAsync(() -> {
            try {
                return terminal.run(dashboard, System::currentTimeMillis, 50);
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private record NoActions() implements ActionRunner {
        @Override
        public void plan(Action action) {
            throw new AssertionError(action);
        }

        @Override
        public void perform(Action action) {
            throw new AssertionError(action);
        }
    }

    private void press(String text) throws IOException {
        keys.write(text.getBytes(UTF_8));
        keys.flush();
    }

    private void awaitEnd(DashboardTerminal.ExitReason wanted) {
        assertThat(end).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(wanted);
    }

    @Test
    void entersRawModeAndQuitsOnQ() throws IOException {
        Attributes attributes = system.getAttributes();
        assertThat(attributes.getLocalFlag(LocalFlag.ICANON)).isFalse();
        assertThat(attributes.getLocalFlag(LocalFlag.ECHO)).isFalse();
        assertThat(attributes.getLocalFlag(LocalFlag.ISIG)).isFalse();
        assertThat(screen.toString(UTF_8)).startsWith(ENTERED);
        run();
        press("q");
        awaitEnd(DashboardTerminal.ExitReason.QUIT);
    }

    @Test
    void ctrlCInterrupts() throws IOException {
        run();
        press("\003");
        awaitEnd(DashboardTerminal.ExitReason.INTERRUPTED);
    }

    @Test
    void sigintInterrupts() {
        run();
        system.raise(Signal.INT);
        awaitEnd(DashboardTerminal.ExitReason.INTERRUPTED);
    }

    @Test
    void exitsWhenInputCloses() throws IOException {
        run();
        keys.close();
        awaitEnd(DashboardTerminal.ExitReason.DISCONNECTED);
    }

    @Test
    void redrawsWholeScreenAfterResize() throws IOException {
        run();
        await().atMost(Duration.ofSeconds(30)).until(() -> screen.size() > 200);
        system.setSize(Size.of(120, 40));
        system.raise(Signal.WINCH);
        await().atMost(Duration.ofSeconds(30))
                .until(() -> screen.toString(UTF_8).contains("\033[40;"));
        press("q");
        awaitEnd(DashboardTerminal.ExitReason.QUIT);
    }

    @Test
    void reentersRawModeAfterSigcont() throws IOException {
        run();
        Attributes shell = system.getAttributes();
        shell.setLocalFlag(LocalFlag.ICANON, true);
        system.setAttributes(shell);
        system.raise(Signal.CONT);
        assertThat(system.getAttributes().getLocalFlag(LocalFlag.ICANON)).isFalse();
        press("q");
        awaitEnd(DashboardTerminal.ExitReason.QUIT);
    }

    @Test
    void ignoresSigcontOfAClosedTerminal() {
        system.hungUp = true;
        assertThatNoException().isThrownBy(() -> system.raise(Signal.CONT));
        system.hungUp = false;
    }

    @Test
    void rethrowsFailureFromAnotherThread() {
        run();
        queue.fail(new IllegalStateException("a bug"));
        assertThat(end)
                .failsWithin(Duration.ofSeconds(30))
                .withThrowableThat()
                .withMessageContaining("a bug");
    }
}
