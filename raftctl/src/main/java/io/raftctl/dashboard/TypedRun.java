package io.raftctl.dashboard;

import io.raftctl.cli.Console;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.VerbThread;
import io.raftctl.dashboard.model.CommandShell;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;
import io.raftctl.shell.LineInput;
import io.raftd.protocol.ErrorCode;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A command that the operator has typed. It takes the dashboard's window for a plain terminal, so
 * it asks its questions as it does in the shell.
 */
final class TypedRun extends VerbRun {
    private final String command;
    private final boolean readonly;
    private final UiEventQueue events;

    /** The line for which the command waits, or null. */
    private volatile @Nullable CompletableFuture<@Nullable String> wanted;

    private CommandShell.Phase phase = CommandShell.Phase.RUNNING;

    /** Makes the reports of the command's thread and of its follower arrive in order. */
    private final Object reporting = new Object();

    private volatile boolean changes;

    TypedRun(String command, boolean readonly, UiEventQueue events) {
        super(FOLLOWED_BYTES);
        this.command = command;
        this.readonly = readonly;
        this.events = events;
    }

    /** Standard error is no terminal, so that progress comes as lines. */
    Console console(Globals parent, int columns) {
        return console(
                parent,
                new Answers(),
                Map.of(
                        "RAFTCTL_STDIN_TTY",
                        "1",
                        "RAFTCTL_STDOUT_TTY",
                        "1",
                        "TERM",
                        "dumb",
                        "COLUMNS",
                        Integer.toString(columns)));
    }

    @Override
    public void starting(boolean mayChange, boolean needsTerminal) {
        if (mayChange && readonly) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "--readonly does not allow commands that can make changes")
                    .withNext("start the dashboard without --readonly");
        }
        super.starting(mayChange, needsTerminal);
        changes = mayChange;
    }

    @Override
    public boolean showsProgress() {
        return true;
    }

    /** Returns whether the command has started, and is of a kind that can change something. */
    boolean changes() {
        return changes;
    }

    /** Passes on the output as it comes, until the command has ended. */
    void follow(VerbThread verb) throws InterruptedException {
        for (long shown = -1; verb.isAlive(); verb.join(FOLLOW_MS)) {
            if (output.written() != shown) {
                shown = output.written();
                synchronized (reporting) {
                    report(phase, 0);
                }
            }
        }
    }

    void report(CommandShell.Phase next, int exit) throws InterruptedException {
        synchronized (reporting) {
            phase = next;
            events.put(new UiEvent.CommandRan(new CommandShell.Progress(
                    command, phase, output.lines(), output.isCut(), error(), exit)));
        }
    }

    /** Gives the command the line that it waits for, if it does. */
    void reply(@Nullable String line) {
        CompletableFuture<@Nullable String> waiting = wanted;
        if (waiting != null) {
            waiting.complete(line);
        }
    }

    /** The command's standard input. */
    private final class Answers extends LineInput {
        @Override
        protected @Nullable String nextLine() throws InterruptedIOException {
            String line = ask(CommandShell.Phase.ASKING);
            output.print(line == null ? "" : line + "\n");
            return line;
        }

        @Override
        public boolean canHide() {
            return true;
        }

        @Override
        public String readHidden(String question) throws InterruptedIOException {
            output.print(question);
            String line = ask(CommandShell.Phase.ASKING_SECRET);
            output.print("\n");
            return line == null ? "" : line;
        }

        private @Nullable String ask(CommandShell.Phase asking) throws InterruptedIOException {
            CompletableFuture<@Nullable String> line = new CompletableFuture<>();
            wanted = line;
            try {
                report(asking, 0);
                String typed = line.get();
                report(CommandShell.Phase.RUNNING, 0);
                return typed;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            } catch (ExecutionException e) {
                throw new IllegalStateException("an answer cannot fail", e);
            } finally {
                wanted = null;
            }
        }
    }
}
