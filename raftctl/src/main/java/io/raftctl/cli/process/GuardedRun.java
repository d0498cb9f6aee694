package io.raftctl.cli.process;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Supervises one run of a user's command. A separate shell process, the guard, sends the signals
 * that stop the command. This class tells the guard the current deadlines, and forwards the signals
 * that raftctl receives. If the guard is killed, this class starts a new guard.
 */
final class GuardedRun implements Closeable {
    /**
     * The interval between checks of the deadline. If the deadline passes while the machine is
     * suspended, this interval limits how long the command keeps running after the machine wakes
     * up.
     */
    private static final long POLL_MS = 25;

    private final String job;
    private final Subreaper subreaper;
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
            Subreaper subreaper,
            Duration grace,
            boolean ownSession,
            Supplier<@Nullable TimeLeft> limit,
            Consumer<String> messages)
            throws IOException {
        this.job = job;
        this.subreaper = subreaper;
        this.grace = grace;
        this.ownSession = ownSession;
        this.limit = limit;
        this.messages = messages;
        guard = new GuardProcess(job, grace, subreaper.foreign());
        guard.updateDeadline(limit);
    }

    /** Waits until the command's whole process tree is gone. */
    ChildCommand.Result await(Process command, StopSignals signals) throws IOException {
        long session = ownSession ? command.pid() : Host.LOCAL.session();
        try {
            guard.started(command.pid(), session);
            while (!superviseUntilGuardExits(command, signals)) {
                guard = new GuardProcess(job, grace, subreaper.foreign());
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

    /**
     * Waits for the guard to exit. Returns true if the guard finished its work, and false if it
     * died early.
     */
    private boolean superviseUntilGuardExits(Process command, StopSignals signals)
            throws IOException {
        while (guard.process().isAlive()) {
            boolean exited = !command.isAlive();
            TimeLeft left = guard.updateDeadline(limit);
            expired |= left != null && left.isOver();
            if (Thread.interrupted()) {
                pass(signals.name());
            }
            if (!exited) {
                signals.takeNotices(guard::notice);
            }
            guard.adopted(subreaper.orphans());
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
        // Do not forward INT to the terminal's foreground process group, which already got that
        // signal from Ctrl-C. Many programs skip their cleanup if they get a second INT.
        guard.signal(
                signal, signal.equals("INT") && !ownSession ? Host.LOCAL.foregroundGroup() : "");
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
