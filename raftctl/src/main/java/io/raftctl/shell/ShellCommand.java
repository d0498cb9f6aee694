package io.raftctl.shell;

import io.raftctl.cli.Console;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.Verb;
import io.raftd.files.FileProblem;
import io.raftd.files.TextFile;
import io.raftd.protocol.ErrorCode;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Implements {@code raftctl shell}, which runs many verbs (raftctl subcommands) in one process. The
 * verbs come from a terminal, a script file or standard input.
 */
public final class ShellCommand extends Verb {
    private final Option<Path> fileParameter =
            syntax.path("FILE", "the script to run; - is standard input");
    private final Option<Path> fileOption =
            syntax.path("-f --file FILE", "the script to run; the same as the FILE argument");
    private final Flag noHistory =
            syntax.flag("--no-history", "do not read or save the command history");

    public ShellCommand() {
        // Each line of the shell has the effect of its own verb.
        super(Effect.READS_LOCAL, """
                Run many commands in one session
                All commands run in one process, so they have no start-up delay. On a terminal, the
                shell has Tab completion and a history. Its prompt shows the cluster, the leader and
                the health. Ctrl-C stops a command. To leave, type exit or quit, or press Ctrl-D.
                With a file, or if standard input is not a terminal, the shell runs a script. It
                stops at the first command that fails, and returns the exit code of that command. A
                script may be UTF-8 or UTF-16, with Unix or Windows line ends.
                Options that you pass to raftctl shell become the defaults for each command. Words
                are split and quoted as in sh, and # starts a comment. Variables and wildcards are
                not expanded.
                $ raftctl shell
                $ raftctl -e 10.0.0.1:7001 shell
                $ raftctl shell seed.txt && echo seeded
                $ printf 'kv put a 1\\nkv get a\\n' | raftctl shell
                """);
    }

    @Override
    protected boolean waitsLong() {
        return true;
    }

    @Override
    protected boolean needsTerminal() {
        return true;
    }

    @Override
    protected void run() {
        if (globals().invocation().isNested()) {
            throw Failure.usage("cannot start a shell inside raftctl shell")
                    .withNext("type a command such as status, or exit this shell first");
        }
        if (fileParameter.get() != null && fileOption.get() != null) {
            throw Failure.usage("two scripts were specified: " + fileOption.get() + " and "
                            + fileParameter.get())
                    .withNext("run raftctl shell once for each script");
        }
        Path file = fileParameter.get() != null ? fileParameter.get() : fileOption.get();
        try (ShellSession session = new ShellSession(globals())) {
            if (file != null && !file.toString().equals("-")) {
                exitWith(runFile(session, file));
            } else if (file != null || !globals().console().isTerminal("STDIN")) {
                exitWith(runStandardInput(session));
            } else {
                exitWith(InteractiveShell.runOnSystemTerminal(session, !noHistory.isSet()));
            }
        }
    }

    /**
     * Returns a console whose input cannot be closed, so that successive verbs can share that
     * input.
     */
    private static Console withSharedInput(Console console, InputStream source) {
        InputStream in = new FilterInputStream(source) {
            @Override
            public void close() {}
        };
        return new Console(in, console.out(), console.err(), console.environment());
    }

    /**
     * Reads a script from standard input and runs it. A command that reads standard input receives
     * the remaining lines of the script.
     */
    private static int runStandardInput(ShellSession session) {
        TextFile text = new TextFile(session.console().in(), "stdin");
        Console console = withSharedInput(session.console(), text.remainder());
        try {
            return new ScriptRunner(session, "stdin", text, console).run();
        } catch (IOException e) {
            throw unreadable("standard input", e);
        }
    }

    private static int runFile(ShellSession session, Path file) {
        Console console = withSharedInput(
                session.console(), new BufferedInputStream(session.console().in()));
        try (TextFile text = TextFile.open(file)) {
            int exit = new ScriptRunner(session, file.toString(), text, console).run();
            if (text.lineNumber() == 0) {
                session.say(file + " is empty, so there is nothing to run");
            }
            return exit;
        } catch (IOException e) {
            throw unreadable(file.toString(), e);
        }
    }

    private static Failure unreadable(String name, IOException e) {
        ErrorCode code = e instanceof NoSuchFileException ? ErrorCode.NOT_FOUND : ErrorCode.FAILED;
        return new Failure(code, "cannot read " + name + ": " + FileProblem.reason(e))
                .withNext("specify a text file with one raftctl command per line");
    }
}
