package io.raftctl.process;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Supervises one run of a command. It passes signals and deadlines to the guard (the shell process
 * that signals the command), and replaces a guard that is killed.
 */
final class GuardedRun implements Closeable {
    /** Bounds how long a command continues after the machine wakes from a suspension. */
    private static final long POLL_MS = 25;

    private final String job;
    private final Duration grace;
    private final boolean ownSession;
    private final Supplier<@Nullable TimeLeft> limit;
    private final Consumer<String> messages;
    private GuardProcess guard;
    private boolean exitReported;
    private boolean signalled;
    private boolean expired;

    /** Starts the guard. The command must start afterwards, so that it is never unguarded. */
    GuardedRun(
            String job,
            Duration grace,
            boolean ownSession,
            Supplier<@Nullable TimeLeft> limit,
            Consumer<String> messages)
            throws IOException {
        this.job = job;
        this.grace = grace;
        this.ownSession = ownSession;
        this.limit = limit;
        this.messages = messages;
        guard = new GuardProcess(job, grace);
        guard.updateDeadline(limit);
    }

    /** Waits until the command's whole process tree is gone. */
    ChildCommand.Result await(Process command, StopSignals signals) throws IOException {
        long session = ownSession ? command.pid() : ProcFiles.session();
        try {
            guard.started(command.pid(), session);
            while (!superviseUntilGuardExits(command, signals)) {
                guard = new GuardProcess(job, grace);
                guard.started(command.pid(), session);
                exitReported = false;
                if (signalled || expired) {
                    guard.signal("TERM", "");
                }
            }
        } catch (IOException e) {
            List<ProcessHandle> descendants = command.descendants().toList();
            command.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
            throw e;
        }
        int status = command.onExit().join().exitValue();
        return new ChildCommand.Result(status, Thread.interrupted() || signalled, expired);
    }

    /** Returns whether the guard has finished its work. */
    private boolean superviseUntilGuardExits(Process command, StopSignals signals)
            throws IOException {
        while (guard.process().isAlive()) {
            boolean exited = !command.isAlive();
            TimeLeft left = guard.updateDeadline(limit);
            expired |= left != null && left.isOver();
            if (Thread.interrupted()) {
                pass(signals.name());
            }
            if (exited && !exitReported) {
                guard.exited();
                exitReported = true;
            }
            readReports();
            try {
                (exited ? guard.process() : command).waitFor(POLL_MS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                pass(signals.name());
            }
        }
        readReports();
        return guard.process().exitValue() == 0;
    }

    private void pass(String signal) {
        signalled = true;
        // The terminal has already sent Ctrl-C to its foreground group. Many programs take a
        // second INT as an order to skip their cleanup.
        guard.signal(
                signal, signal.equals("INT") && !ownSession ? ProcFiles.foregroundGroup() : "");
    }

    private void readReports() throws IOException {
        for (String report = guard.report(); report != null; report = guard.report()) {
            String[] words = report.split(" ", 2);
            if (words[0].equals("expired")) {
                expired = true;
            } else if (words.length > 1) {
                messages.accept((words[0].equals("leftovers")
                                ? "Stopping the processes that the command left behind: "
                                : "Waiting for processes that raftctl cannot kill: ")
                        + words[1]);
            }
        }
    }

    @Override
    public void close() {
        guard.close();
    }
}
