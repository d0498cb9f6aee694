package io.raftctl.shell;

import io.raftctl.cli.Console;
import io.raftd.files.TextFile;

import java.io.IOException;

/**
 * Runs a script for {@code raftctl shell}, one command at a time, and stops at the first failure.
 */
final class ScriptRunner {
    private final ShellSession session;
    private final String name;
    private final TextFile text;
    private final Console console;
    private final PipeOutput out;

    /**
     * Creates a runner for one script.
     *
     * @param name the script's name in error messages
     * @param text the script
     * @param console the streams and environment for the commands
     */
    ScriptRunner(ShellSession session, String name, TextFile text, Console console) {
        this.session = session;
        this.name = name;
        this.text = text;
        this.out = new PipeOutput(console.out());
        this.console = new Console(console.in(), out, console.err(), console.environment());
    }

    /**
     * Runs the script and returns the exit code of the failed command, or 0. If the output pipe is
     * closed, the script stops early and returns 0.
     */
    int run() throws IOException {
        LineJoiner lines = new LineJoiner(text);
        for (LineJoiner.Line line = lines.next(); line != null; line = lines.next()) {

            ShellLine command = ShellLine.of(line);
            String origin = name + ":" + line.number();
            if (command.isExit()) {
                return 0;
            }
            int exit = command.error() != null
                    ? session.fail(origin, command.error())
                    : command.isEmpty() ? 0 : session.run(console, origin, command.words());
            if (exit != 0 || out.isBroken()) {
                return exit;
            }
        }
        return 0;
    }
}
