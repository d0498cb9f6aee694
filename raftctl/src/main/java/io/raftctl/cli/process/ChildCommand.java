package io.raftctl.cli.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.CommandExit;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.ShellWord;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a user's command as a child process. The command gets the standard streams, working
 * directory and environment with which raftctl was started. One instance can run its command
 * repeatedly.
 */
public final class ChildCommand {
    /** The default time between TERM and KILL. */
    public static final Duration GRACE = Duration.ofSeconds(5);

    /**
     * The environment variable that identifies the processes of a run. Each run appends its own id,
     * so the variable holds several ids if runs are nested.
     */
    private static final String JOB = "RAFTCTL_JOB";

    /**
     * How a run has ended.
     *
     * @param status the command's exit code, or 128 plus the number of the signal that killed it
     * @param signalled whether raftctl received a stop signal and forwarded it to the command
     * @param expired whether the time limit was reached
     */
    public record Result(int status, boolean signalled, boolean expired) {}

    private final Globals globals;
    private final List<String> words;
    private final Duration grace;
    private final Map<String, String> environment;

    /**
     * Fails with exit code 126 or 127 unless the first word names an executable file, and this
     * machine can guard it.
     */
    public ChildCommand(Globals globals, List<String> words, Duration grace) {
        this.globals = globals;
        this.words = List.copyOf(words);
        this.grace = grace;
        environment = CallerEnvironment.of(globals);
        checkProgram(words.getFirst());
        List<String> lacking = Host.LOCAL.lacksForGuard();
        if (!lacking.isEmpty()) {
            throw new Failure(
                            ErrorCode.FAILED,
                            "cannot run '" + words.getFirst() + "': this machine does not have "
                                    + Phrases.and(lacking))
                    .withDetails(List.of(
                            "raftctl would be unable to stop all of the command's processes"))
                    .withNext("use a Linux machine that has either busybox, or coreutils, grep and"
                            + " util-linux")
                    .withExit(CommandExit.CANNOT_EXECUTE);
        }
        Subreaper.prepare();
    }

    private static void checkProgram(String name) {
        List<File> files = name.contains("/")
                ? Stream.of(new File(name)).filter(File::exists).toList()
                : Host.LOCAL.onPath(name);
        if (files.isEmpty()) {
            throw new Failure(ErrorCode.NOT_FOUND, "command '" + name + "' not found")
                    .withNext(
                            name.contains(" ")
                                    ? "to use a shell, write: -- sh -c " + ShellWord.of(name)
                                    : "check the name and PATH, or use the full path")
                    .withExit(CommandExit.NO_SUCH_COMMAND);
        }
        if (files.stream().noneMatch(file -> file.isFile() && file.canExecute())) {
            File file = files.getFirst();
            throw new Failure(ErrorCode.FAILED, "'" + file + "' is not an executable file")
                    .withNext(file.isFile() ? "chmod +x " + ShellWord.of(file) : "name a program")
                    .withExit(CommandExit.CANNOT_EXECUTE);
        }
    }

    /** Returns the environment variables for the next run. The caller may change them. */
    public Map<String, String> environment() {
        return environment;
    }

    /** Runs the command without a time limit. The command need not read {@code input}. */
    public Result run(StopSignals signals, byte[] input) {
        return run(signals, input, () -> null);
    }

    /**
     * Runs the command with raftctl's standard input. {@code limit} returns the time that the
     * command has left. It is called repeatedly and must not block.
     */
    public Result run(StopSignals signals, Supplier<@Nullable TimeLeft> limit) {
        return run(signals, globals.invocation().isScriptOnStdin() ? new byte[0] : null, limit);
    }

    private Result run(
            StopSignals signals, byte @Nullable [] input, Supplier<@Nullable TimeLeft> limit) {
        // Run the command in a new Unix session, unless it reads from a terminal. A new session has
        // no controlling terminal, and programs such as sudo need that terminal.
        boolean ownSession = input != null || !globals.console().isTerminal("STDIN");
        ProcessBuilder builder =
                new ProcessBuilder(ownSession ? Host.LOCAL.detached(words) : words).inheritIO();
        if (input != null) {
            builder.redirectInput(ProcessBuilder.Redirect.PIPE);
        }
        String job = UUID.randomUUID().toString();
        CallerEnvironment.apply(environment, builder);
        builder.environment().merge(JOB, job, (outer, inner) -> outer + " " + inner);
        signals.forgetNotices();
        try (Subreaper subreaper = new Subreaper(ownSession);
                GuardedRun run =
                        new GuardedRun(job, subreaper, grace, ownSession, limit, globals::say)) {
            Failure.checkInterrupted();
            // Check the time limit again. raftctl may have been suspended while it was starting the
            // guard, the helper process that enforces the limit.
            TimeLeft left = limit.get();
            if (left != null && left.isOver()) {
                return new Result(CommandExit.LOCK_LOST.exit(), false, true);
            }
            Process process = builder.start();
            if (input != null) {
                feed(process, input);
            }
            return run.await(process, signals);
        } catch (IOException e) {
            throw new Failure(ErrorCode.FAILED, "cannot run '" + words.getFirst() + "'")
                    .withDetails(List.of(String.valueOf(e.getMessage())))
                    .withNext("check that the command works when you run it without raftctl")
                    .withExit(CommandExit.CANNOT_EXECUTE);
        }
    }

    private static void feed(Process process, byte[] input) {
        Thread feeder = new Thread(
                () -> {
                    // Use a PrintStream, because it does not throw if the command closes its input
                    // before reading everything.
                    try (PrintStream pipe =
                            new PrintStream(process.getOutputStream(), false, UTF_8)) {
                        pipe.writeBytes(input);
                    }
                },
                "command input");
        feeder.setDaemon(true);
        feeder.start();
    }
}
