package io.raftctl.shell;

import io.raftctl.cli.Console;
import io.raftctl.cli.Failure;
import io.raftctl.cli.SystemTerminal;
import io.raftctl.cli.VerbThread;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.InvalidInputException;
import io.raftd.text.Step;
import java.io.IOError;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReader.Option;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/**
 * The interactive loop of {@code raftctl shell}, which reads commands from a terminal and runs
 * them.
 *
 * <p>Each verb (raftctl subcommand) runs on its own thread. Ctrl-C interrupts that thread. The loop
 * waits for the verb to finish, so the verb and the line editor never use the terminal at the same
 * time.
 */
final class InteractiveShell {
    /**
     * The time to wait for the cluster's state before showing the prompt. If the state arrives
     * later, the prompt is redrawn.
     */
    private static final Duration PROMPT_WAIT = Duration.ofMillis(100);

    private final ShellSession session;
    private final Terminal terminal;
    private final LineReaderImpl reader;
    private final LineReader answerReader;
    private final @Nullable ShellHistory history;
    private volatile @Nullable VerbThread running;

    InteractiveShell(ShellSession session, Terminal terminal, boolean keepHistory)
            throws IOException {
        this.session = session;
        this.terminal = terminal;
        reader = new LineReaderImpl(terminal, "raftctl");
        reader.setParser(new LineParser());
        reader.setCompleter(new LineCompleter(session));
        reader.option(Option.DISABLE_EVENT_EXPANSION, true);
        reader.option(Option.AUTO_FRESH_LINE, true);
        reader.option(Option.INSERT_TAB, false);
        reader.variable(LineReader.ERRORS, 0);
        reader.variable(LineReader.HISTORY_SIZE, HistoryFile.KEPT);
        reader.variable(LineReader.SECONDARY_PROMPT_PATTERN, "%M> ");
        reader.getWidgets()
                .put(
                        LineReader.CALLBACK_INIT,
                        () -> JobControl.keepSignals(terminal) && showPrompt());
        answerReader = LineReaderBuilder.builder()
                .terminal(terminal)
                .parser((line, cursor, context) ->
                        new LineParser.PartialLine(line, cursor, WordSplitter.split("")))
                .variable(LineReader.DISABLE_HISTORY, true)
                .variable(LineReader.DISABLE_COMPLETION, true)
                .option(Option.DISABLE_EVENT_EXPANSION, true)
                .build();
        answerReader
                .getWidgets()
                .put(LineReader.CALLBACK_INIT, () -> JobControl.keepSignals(terminal));
        history = keepHistory ? new ShellHistory(session.console(), session::say) : null;
        if (history != null) {
            history.lines().forEach(line -> reader.getHistory().add(Instant.now(), line));
        }
    }

    /** Runs a shell on the terminal of this process and returns its exit code. */
    static int runOnSystemTerminal(ShellSession session, boolean keepHistory) {
        try (Terminal terminal = SystemTerminal.open()) {
            return new InteractiveShell(session, terminal, keepHistory).run();
        } catch (IOException e) {
            return session.fail("", terminalFailure(e));
        }
    }

    private static Failure terminalFailure(Throwable cause) {
        return new Failure(ErrorCode.FAILED, "cannot use the terminal: " + cause.getMessage())
                .withNext(Step.of("run the commands from a file:").command("shell", "FILE"));
    }

    /** Runs commands until the user exits, and returns the exit code of the shell. */
    int run() {
        JobControl jobs =
                new JobControl(terminal, reader, session.console().out(), this::interrupt);
        String partialLine = "";
        session.onChange(this::redraw);
        Thread preparation = new Thread(session::prepare, "completion");
        preparation.setDaemon(true);
        preparation.start();
        session.say(
                "Type help to list the commands. Tab completes, Ctrl-C interrupts, Ctrl-D exits.");
        while (true) {
            session.refresh(PROMPT_WAIT);
            String text;
            try {
                text = reader.readLine(session.prompt(), null, (Character) null, partialLine);
                partialLine = "";
            } catch (UserInterruptException cleared) {
                partialLine = jobs.stopIfAsked() ? cleared.getPartialLine() : "";
                continue;
            } catch (EndOfFileException ended) {
                return 0;
            } catch (IOError e) {
                return session.fail(
                        "", terminalFailure(Objects.requireNonNullElse(e.getCause(), e)));
            } finally {
                // Clear the interrupt flag. A late Ctrl-C that was meant for the line editor must
                // not cancel the next verb.
                Thread.interrupted();
            }
            if (history != null) {
                history.add(text);
            }
            if (!run(text)) {
                return 0;
            }
        }
    }

    /**
     * Runs the entered text, which can have several lines if it was pasted. Returns false if a line
     * exits the shell.
     */
    private boolean run(String text) {
        LineJoiner lines = LineJoiner.of(text);
        try {
            for (LineJoiner.Line line = lines.next(); line != null; line = lines.next()) {
                ShellLine command = ShellLine.of(line);
                if (command.isExit()) {
                    return false;
                }
                if (command.error() != null) {
                    session.fail("", command.error());
                } else if (!command.isEmpty()) {
                    run(command.words());
                }
            }
            return true;
        } catch (InvalidInputException e) {
            session.fail("", Failure.usage(String.valueOf(e.getMessage())));
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException("reading from memory", e);
        }
    }

    private void run(List<String> words) {
        Console console = session.console();
        LineTrackingOutput err = new LineTrackingOutput(console.err());
        Console verbConsole = new Console(
                new PromptInput(terminal, answerReader, err),
                console.out(),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                console.environment());
        VerbThread verb = new VerbThread(() -> session.run(verbConsole, "", words));
        running = verb;
        verb.start();
        await(verb);
        running = null;
        if (words.equals(List.of("help"))) {
            session.say("To leave the shell, type exit or quit, or press Ctrl-D");
        }
    }

    /**
     * Waits for the verb to finish. Ignores interrupts of the waiting thread, because they come
     * from a Ctrl-C that was meant for an earlier line.
     */
    private static void await(VerbThread verb) {
        boolean ended = false;
        while (!ended) {
            try {
                verb.join();
                ended = true;
            } catch (InterruptedException late) {
                ended = !verb.isAlive();
            }
        }
    }

    private void interrupt() {
        VerbThread verb = running;
        if (verb != null) {
            // Start a new line after the ^C that the terminal echoes.
            session.console().err().println();
            verb.interrupt();
            if (verb.isHeld()) {
                session.say("This step cannot be interrupted; the command will stop after it");
            }
        }
    }

    /** Updates the prompt. The line editor calls this before it reads a line. */
    private boolean showPrompt() {
        reader.setPrompt(session.prompt());
        return true;
    }

    /**
     * Redraws the prompt. Called by a background thread after each query of the cluster's state.
     */
    private void redraw() {
        // A dumb terminal cannot move the cursor, so it cannot redraw the prompt.
        if (reader.isReading() && !JobControl.isDumb(terminal)) {
            showPrompt();
            try {
                reader.callWidget(LineReader.REDISPLAY);
            } catch (IllegalStateException ended) {
                // The user has just pressed Enter. The next line gets a fresh prompt anyway.
                return;
            }
        }
    }
}
