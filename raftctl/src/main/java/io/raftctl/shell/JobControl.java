package io.raftctl.shell;

import io.raftctl.cli.process.Host;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import org.jline.reader.LineReader;
import org.jline.terminal.Attributes;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.utils.Curses;
import org.jline.utils.InfoCmp.Capability;
import org.jline.utils.ShutdownHooks;
import org.jline.utils.Signals;

/**
 * Handles Ctrl-C and Ctrl-Z for the interactive shell, and resets the terminal when the process
 * exits.
 *
 * <p>The process must not be suspended while the line editor is reading. On resume, the read would
 * continue before the editor had restored its terminal settings, and Ctrl-C would be ignored. For
 * this reason, Ctrl-Z at the prompt first aborts the read, and {@link #stopIfAsked} suspends the
 * process afterwards.
 */
final class JobControl {
    private static final String NO_BRACKETED_PASTE = "\033[?2004l";

    private final Terminal terminal;
    private final LineReader reader;
    private volatile boolean stopping;

    /**
     * Installs the signal handlers.
     *
     * @param out a stream to the terminal that still works after {@code terminal} is closed
     * @param interrupt the action for Ctrl-C while the editor is not reading
     */
    JobControl(Terminal terminal, LineReader reader, OutputStream out, Runnable interrupt) {
        this.terminal = terminal;
        this.reader = reader;
        terminal.handle(Signal.INT, signal -> interrupt.run());
        if (isDumb(terminal)) {
            // JLine does not forward signals from a dumb terminal, so register for SIGINT
            // directly. On Ctrl-C, the operating system discards the partly typed line.
            Signals.register(Signal.INT.name(), interrupt);
        } else {
            terminal.handle(Signal.TSTP, signal -> stopSoon());
            byte[] reset = resetSequence(terminal);
            ShutdownHooks.add(() -> out.write(reset));
        }
    }

    /**
     * Lets the terminal make signals of Ctrl-C and Ctrl-Z, which a line editor turns off whenever
     * it begins to read. Only the terminal's signals reach all processes of the job. Returns true,
     * as an editor's widget does.
     */
    static boolean keepSignals(Terminal terminal) {
        if (isDumb(terminal)) {
            // Its signals stay on anyway, and JLine would take the end of the input for Ctrl-C.
            return true;
        }
        Attributes attributes = terminal.getAttributes();
        attributes.setLocalFlag(LocalFlag.ISIG, true);
        terminal.setAttributes(attributes);
        return true;
    }

    /**
     * Returns whether the terminal cannot move its cursor, so that JLine leaves its modes alone.
     */
    static boolean isDumb(Terminal terminal) {
        return terminal.getType().startsWith(Terminal.TYPE_DUMB);
    }

    private void stopSoon() {
        if (reader.isReading()) {
            stopping = true;
            terminal.raise(Signal.INT);
        } else {
            stop();
        }
    }

    /**
     * Suspends the process if Ctrl-Z aborted the last read. Returns true if the process was
     * suspended and has now resumed.
     */
    boolean stopIfAsked() {
        boolean asked = stopping;
        stopping = false;
        if (asked) {
            stop();
        }
        return asked;
    }

    /** Suspends this process, and returns when the process is resumed. */
    private static void stop() {
        Host.LOCAL.signal("STOP", ProcessHandle.current().pid());
    }

    /**
     * Returns the escape sequences that reset the terminal's modes at exit. The editor normally
     * resets the modes after each line, but a signal can terminate the process in mid-line.
     */
    private static byte[] resetSequence(Terminal terminal) {
        StringWriter reset = new StringWriter();
        String keypad = terminal.getStringCapability(Capability.keypad_local);
        if (keypad != null) {
            Curses.tputs(reset, keypad);
        }
        return (reset + NO_BRACKETED_PASTE).getBytes(StandardCharsets.US_ASCII);
    }
}
