package io.raftctl.shell;

import io.raftctl.cli.Console;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.files.FileProblem;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftctl shell}, which runs many verbs (raftctl subcommands) in one process. The
 * verbs come from a terminal, a script file or standard input.
 */
public final class ShellCommand extends Verb implements Callable<Integer> {
    private @Nullable Path file;
    private boolean noHistory;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Runs verbs line by line, without the start-up of a process for each.",
                "On a terminal, with completion by Tab, a history, and a prompt that shows the "
                        + "cluster, its leader and its health. Ctrl-C ends a verb; exit, quit or "
                        + "Ctrl-D the shell.",
                "From a file, or where standard input is no terminal, it is a script:"
                        + " it stops at the "
                        + "first line that fails, with that line's exit code.",
                "Options given here are those of every line, unless the line has its"
                        + " own. Words are "
                        + "split and quoted as in sh, and # begins a comment; nothing"
                        + " is expanded.");
        syntax.option("-f", "--file")
                .label("FILE")
                .about("run the lines of a file; - those of standard input")
                .takes(Path.class, value -> file = value);
        syntax.option("--no-history")
                .about("neither read nor keep a history of lines")
                .flag(on -> noHistory = on);
        syntax.examples(
                "raftctl shell",
                "raftctl -e 10.0.0.1:7001 shell",
                "raftctl shell -f seed.txt && echo seeded",
                "printf 'kv put a 1\\nkv get a\\n' | raftctl shell");
    }

    @Override
    public Integer call() {
        if (globals().isNested()) {
            throw Failure.usage("this is a shell already: verbs need no other");
        }
        try (ShellSession session = new ShellSession(globals())) {
            if (file != null && !file.toString().equals("-")) {
                return runFile(session, file);
            }
            if (file != null || !globals().console().isTerminal("STDIN")) {
                Console console = withSharedInput(globals().console());
                return new ScriptRunner(session, "stdin", console.in(), console).run();
            }
            return InteractiveShell.runOnSystemTerminal(session, !noHistory);
        }
    }

    /**
     * Returns a console whose input cannot be closed, so that successive verbs can share that
     * input.
     */
    private static Console withSharedInput(Console console) {
        InputStream in = new FilterInputStream(new BufferedInputStream(console.in())) {
            @Override
            public void close() {}
        };
        return new Console(in, console.out(), console.err(), console.environment());
    }

    private static int runFile(ShellSession session, Path file) {
        try (InputStream text = new BufferedInputStream(Files.newInputStream(file))) {
            return new ScriptRunner(
                            session, file.toString(), text, withSharedInput(session.console()))
                    .run();
        } catch (NoSuchFileException e) {
            return session.notFound("no file " + file);
        } catch (IOException e) {
            return session.failed("can't read " + file + ": " + FileProblem.reason(e));
        }
    }
}
