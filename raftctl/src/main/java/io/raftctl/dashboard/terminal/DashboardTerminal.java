package io.raftctl.dashboard.terminal;

import com.googlecode.lanterna.TerminalSize;
import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import com.googlecode.lanterna.screen.Screen.RefreshType;
import com.googlecode.lanterna.screen.TerminalScreen;
import io.raftctl.cli.SystemTerminal;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.ui.Dashboard;
import java.io.Closeable;
import java.io.IOError;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jline.terminal.Attributes;
import org.jline.terminal.Attributes.ControlChar;
import org.jline.terminal.Attributes.InputFlag;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;

/**
 * Takes over the terminal and runs the dashboard's event loop. While this object is open, the
 * terminal shows the alternate screen, hides the cursor and delivers every key, including Ctrl-C.
 *
 * <p>{@link #close} restores the terminal. If the process exits on a signal other than SIGKILL, a
 * shutdown hook restores the terminal instead.
 */
public final class DashboardTerminal implements Closeable {
    /** The reason why the event loop stopped. */
    public enum ExitReason {
        /** The operator quit. */
        QUIT,
        /** The operator pressed Ctrl-C, or the process received SIGINT. */
        INTERRUPTED,
        /** The terminal's input was closed. */
        DISCONNECTED
    }

    /** Asks for reports of clicks, in the form that {@link SgrMousePattern} decodes. */
    private static final String MOUSE_ON = "\033[?1000h\033[?1006h";

    private static final String MOUSE_OFF = "\033[?1000l\033[?1006l";

    /**
     * Escape sequences that release the mouse, reset the style, show the cursor and leave the
     * alternate screen.
     */
    private static final byte[] RESTORE =
            (MOUSE_OFF + "\033[0m\033[?25h\033[?1049l").getBytes(StandardCharsets.US_ASCII);

    private static final long RESTORE_TIMEOUT_MS = 1000;

    private final Terminal system;
    private final Attributes before;
    private final FrameOutput frames;
    private final TextTerminal terminal;
    private final TerminalScreen screen;
    private final UiEventQueue queue;
    private final Thread atExit = new Thread(this::restore, "terminal");
    private final AtomicBoolean restored = new AtomicBoolean();
    private boolean capturesMouse;
    private volatile boolean interrupted;
    private volatile boolean resumed;

    /** Wraps a terminal, reading keys from {@code in} and drawing to {@code out}. */
    DashboardTerminal(Terminal system, InputStream in, OutputStream out, UiEventQueue queue)
            throws IOException {
        this.system = system;
        this.queue = queue;
        frames = new FrameOutput(out);
        terminal = new TextTerminal(system, in, frames);
        screen = new TerminalScreen(terminal);
        screen.setCursorPosition(null);
        before = system.getAttributes();
    }

    /**
     * Takes over the terminal of this process.
     *
     * @param queue receives an event for each keystroke
     * @throws IOException if the process has no usable terminal
     */
    public static DashboardTerminal open(InputStream in, OutputStream out, UiEventQueue queue)
            throws IOException {
        Terminal system = SystemTerminal.open();
        if (system.getType().startsWith(Terminal.TYPE_DUMB)) {
            system.close();
            throw new IOException("it cannot move the cursor");
        }
        DashboardTerminal terminal = new DashboardTerminal(system, in, out, queue);
        terminal.begin();
        return terminal;
    }

    void begin() throws IOException {
        Runtime.getRuntime().addShutdownHook(atExit);
        system.handle(Signal.INT, signal -> interrupt());
        system.handle(Signal.WINCH, signal -> resize());
        system.handle(Signal.CONT, signal -> resume());
        enterRawMode();
        screen.startScreen();
        Thread reader = new Thread(this::read, "keys");
        reader.setDaemon(true);
        reader.start();
    }

    /**
     * Switches to raw mode, in which keystrokes arrive immediately and control keys have no special
     * meaning. The ICRNL flag stays on, so that a carriage return arrives as a line feed. The
     * Lanterna library would not recognize a lone carriage return as Enter.
     */
    private void enterRawMode() {
        Attributes raw = new Attributes(before);
        raw.setLocalFlag(LocalFlag.ICANON, false);
        raw.setLocalFlag(LocalFlag.ECHO, false);
        raw.setLocalFlag(LocalFlag.IEXTEN, false);
        raw.setLocalFlag(LocalFlag.ISIG, false);
        raw.setInputFlag(InputFlag.IXON, false);
        raw.setInputFlag(InputFlag.ICRNL, true);
        raw.setInputFlag(InputFlag.INLCR, false);
        raw.setControlChar(ControlChar.VMIN, 1);
        raw.setControlChar(ControlChar.VTIME, 0);
        system.setAttributes(raw);
    }

    private void read() {
        try {
            KeyStroke key;
            do {
                key = key();
                queue.put(new UiEvent.Pressed(key));
            } while (key.getKeyType() != KeyType.EOF);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private KeyStroke key() {
        try {
            return terminal.readInput();
        } catch (IOException gone) {
            return new KeyStroke(KeyType.EOF);
        }
    }

    private void interrupt() {
        interrupted = true;
        queue.wake();
    }

    private void resize() {
        try {
            terminal.resized();
        } catch (IOException | IOError e) {
            // The terminal is gone. The error will surface when the next frame is drawn.
            return;
        } finally {
            queue.wake();
        }
    }

    /**
     * Handles SIGCONT. While this process was suspended, the shell may have changed the terminal's
     * mode and overwritten the screen.
     */
    private void resume() {
        try {
            enterRawMode();
        } catch (IOError gone) {
            // A terminal that closes sends SIGCONT too. Its hangup ends the dashboard.
            return;
        }
        resumed = true;
        resize();
    }

    /**
     * Passes events to the dashboard and redraws after each batch, until the dashboard exits.
     *
     * @param clock supplies the dashboard's current time, in ms since the epoch
     * @param tickMs how often to update that time when no events arrive
     */
    public ExitReason run(Dashboard dashboard, LongSupplier clock, long tickMs)
            throws IOException, InterruptedException {
        TerminalSize size = terminal.getTerminalSize();
        dashboard.on(new UiEvent.Resized(size.getColumns(), size.getRows()));
        while (!dashboard.hasQuit()) {
            draw(dashboard);
            List<UiEvent> next = queue.next(tickMs);
            if (interrupted) {
                return ExitReason.INTERRUPTED;
            }
            for (UiEvent event : next) {
                if (event instanceof UiEvent.Pressed pressed) {
                    KeyStroke key = pressed.key();
                    if (key.getKeyType() == KeyType.EOF) {
                        return ExitReason.DISCONNECTED;
                    }
                    if (key.isCtrlDown()
                            && Objects.equals(key.getCharacter(), 'c')
                            && !dashboard.takesCtrlC()) {
                        return ExitReason.INTERRUPTED;
                    }
                }
                dashboard.on(event);
            }
            if (next.isEmpty()) {
                dashboard.on(new UiEvent.Ticked(clock.getAsLong()));
            }
        }
        return ExitReason.QUIT;
    }

    private void draw(Dashboard dashboard) throws IOException {
        TerminalSize resized = screen.doResizeIfNecessary();
        if (resized != null) {
            dashboard.on(new UiEvent.Resized(resized.getColumns(), resized.getRows()));
        }
        if (capturesMouse != dashboard.usesMouse()) {
            capturesMouse = dashboard.usesMouse();
            frames.write(
                    (capturesMouse ? MOUSE_ON : MOUSE_OFF).getBytes(StandardCharsets.US_ASCII));
            terminal.flush();
        }
        dashboard.draw(screen.newTextGraphics());
        boolean all = resumed || resized != null;
        resumed = false;
        screen.refresh(all ? RefreshType.COMPLETE : RefreshType.DELTA);
    }

    private void restore() {
        if (restored.getAndSet(true)) {
            return;
        }
        try {
            frames.end(RESTORE, RESTORE_TIMEOUT_MS);
            system.setAttributes(before);
        } catch (IOException | IOError gone) {
            // The terminal is gone, so there is nothing to restore.
            return;
        } catch (IllegalStateException closed) {
            // The JVM is shutting down, and JLine has already restored the mode.
            return;
        } catch (InterruptedException e) {
            system.setAttributes(before);
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        restore();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
            system.close();
        } catch (IOException e) {
            // The terminal is already restored, so a failed close is harmless.
            return;
        } catch (IllegalStateException ending) {
            // The JVM is shutting down, so the hook can no longer be removed.
            return;
        }
    }
}
