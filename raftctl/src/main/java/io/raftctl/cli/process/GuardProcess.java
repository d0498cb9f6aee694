package io.raftctl.cli.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Starts and controls a guard: a helper process that stops a user's command when a deadline passes
 * or raftctl dies. The guard runs the script {@code guard.sh}. This class writes orders to the
 * guard's standard input, and reads reports from its standard output. The comment at the top of the
 * script describes both kinds of message.
 */
final class GuardProcess implements Closeable {
    private static final long TICK_MS = 10;

    private final Process process;
    private final PrintStream orders;
    private final BufferedReader reports;
    private long termAt = Long.MIN_VALUE / 2;
    private boolean overSent;
    private List<Long> orphans = List.of();

    /** Starts a guard, and waits until the guard reports that it ignores the usual signals. */
    GuardProcess(String job, Duration grace, Set<Long> foreign) throws IOException {
        // The script is passed in an environment variable, to keep the command line short in ps.
        ProcessBuilder builder = new ProcessBuilder(
                "setsid",
                "sh",
                "-c",
                "eval \"$GUARD\"",
                "guard",
                job,
                Long.toString(grace.toMillis() / TICK_MS),
                Long.toString(ProcessHandle.current().pid()),
                words(foreign));
        builder.environment().keySet().retainAll(Set.of("PATH"));
        try (InputStream script = GuardProcess.class.getResourceAsStream("guard.sh")) {
            builder.environment()
                    .put("GUARD", new String(Objects.requireNonNull(script).readAllBytes(), UTF_8));
        }
        // Discard the script's error messages. It often signals processes that have just exited,
        // and those errors are harmless.
        process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        // A PrintStream ignores write errors. That is safe, because a write fails only if the guard
        // has exited, and the caller detects the exit through process().
        orders = new PrintStream(process.getOutputStream(), true, UTF_8);
        reports = process.inputReader(UTF_8);
        if (!"ready".equals(reports.readLine())) {
            throw new IOException("the guard process has exited");
        }
    }

    Process process() {
        return process;
    }

    void started(long pid, long session) {
        orders.println("started " + pid + " " + session);
    }

    /**
     * Gets the command's remaining time from {@code limit} and returns it. Also sends the deadline
     * to the guard if the deadline has changed.
     */
    @Nullable
    TimeLeft updateDeadline(Supplier<@Nullable TimeLeft> limit) {
        // The deadline is the current time plus the remaining time. Read the clock first, so that a
        // pause between the two reads can only make the deadline earlier.
        long now = Host.LOCAL.uptime();
        TimeLeft left = limit.get();
        if (left != null) {
            long term = now + left.untilTerm().toMillis() / TICK_MS;
            if (Math.abs(term - termAt) > 2 || left.isOver() && !overSent) {
                termAt = term;
                overSent = left.isOver();
                orders.println(
                        "deadline " + term + " " + (now + left.untilKill().toMillis() / TICK_MS));
            }
        }
        return left;
    }

    /**
     * Sends a signal to the command's process tree. {@code exceptGroup} is the id of a process
     * group to skip, or "" to skip none.
     */
    void signal(String name, String exceptGroup) {
        orders.println("signal " + name + " " + exceptGroup);
    }

    /** Sends a signal to the command alone, without starting to stop it. */
    void notice(String signal) {
        orders.println("notice " + signal);
    }

    /** Tells the guard of this process's orphans, which it could not find if this process died. */
    void adopted(List<Long> running) {
        if (!running.equals(orphans)) {
            orphans = running;
            orders.println("adopted " + words(running));
        }
    }

    private static String words(Collection<Long> pids) {
        return pids.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    void exited() {
        orders.println("exited");
    }

    /** Returns the next report, or null if none is waiting. */
    @Nullable
    String report() throws IOException {
        return reports.ready() ? reports.readLine() : null;
    }

    /**
     * Waits until the guard has stopped all remaining processes of the command. After that, the
     * caller can safely release any lock that the command ran under.
     */
    @Override
    public void close() {
        orders.close();
        process.onExit().join();
    }
}
