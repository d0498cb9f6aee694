package io.raftctl.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One run of the script {@code guard.sh}, whose header describes the orders and reports. */
final class GuardProcess implements Closeable {
    private static final long TICK_MS = 10;

    private final Process process;
    private final PrintStream orders;
    private final BufferedReader reports;
    private long termAt = Long.MIN_VALUE / 2;
    private boolean overSent;

    /** Starts a guard, and waits until signals can no longer terminate it. */
    GuardProcess(String job, Duration grace) throws IOException {
        // The script travels in a variable, which keeps the command line short in ps.
        ProcessBuilder builder = new ProcessBuilder(
                "setsid",
                "sh",
                "-c",
                "eval \"$GUARD\"",
                "guard",
                job,
                Long.toString(grace.toMillis() / TICK_MS));
        builder.environment().keySet().retainAll(Set.of("PATH"));
        try (InputStream script = GuardProcess.class.getResourceAsStream("guard.sh")) {
            builder.environment()
                    .put("GUARD", new String(Objects.requireNonNull(script).readAllBytes(), UTF_8));
        }
        // The script often signals processes that have just exited.
        process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        // A write fails only if the guard has exited, which the caller learns from process().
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

    /** Asks for the time that is left, passes it on if it has changed, and returns it. */
    @Nullable
    TimeLeft updateDeadline(Supplier<@Nullable TimeLeft> limit) {
        // The clock is read first, so that a stall here cannot make the deadline later.
        long now = ProcFiles.uptime();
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
     * Sends a signal to the command's process tree. {@code exceptGroup} is a process group or "".
     */
    void signal(String name, String exceptGroup) {
        orders.println("signal " + name + " " + exceptGroup);
    }

    void exited() {
        orders.println("exited");
    }

    /** Returns the next report, or null if none is waiting. */
    @Nullable
    String report() throws IOException {
        return reports.ready() ? reports.readLine() : null;
    }

    /** Waits until the guard has stopped whatever still runs, so that a lock can be released. */
    @Override
    public void close() {
        orders.close();
        process.onExit().join();
    }
}
