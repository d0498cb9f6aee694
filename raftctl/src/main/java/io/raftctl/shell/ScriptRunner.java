package io.raftctl.shell;

import io.raftctl.cli.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Runs a script for {@code raftctl shell}, one command at a time, and stops at the first failure.
 */
final class ScriptRunner {
    private final ShellSession session;
    private final String name;
    private final InputStream text;
    private final Console console;
    private final PipeOutput out;

    /**
     * Creates a runner for one script.
     *
     * @param name the script's name in error messages
     * @param text the script. The runner never reads ahead, so if the script comes from standard
     *     input, a command can read the following lines as its own input.
     * @param console the streams and environment for the commands
     */
    ScriptRunner(ShellSession session, String name, InputStream text, Console console) {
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
    int run() {
        LineJoiner lines = new LineJoiner(this::line);
        int next = 1;
        try {
            for (LineJoiner.Line line = lines.next(); line != null; line = lines.next()) {
                next = line.number() + 1;
                ShellLine command = ShellLine.of(line);
                String origin = name + ":" + line.number();
                if (command.isExit()) {
                    return 0;
                }
                int exit = command.error() != null
                        ? session.usageError(origin, command.error())
                        : command.isEmpty() ? 0 : session.run(console, origin, command.words());
                if (exit != 0 || out.isBroken()) {
                    return exit;
                }
            }
            return 0;
        } catch (CharacterCodingException e) {
            return session.usageError(name + ":" + next, "is not UTF-8");
        } catch (IOException e) {
            return session.failed("can't read " + name + ": " + e.getMessage());
        }
    }

    /** Reads one line, or returns null at the end. As in sh, the last line needs no newline. */
    private @Nullable String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int b = text.read();
        if (b < 0) {
            return null;
        }
        while (b >= 0 && b != '\n') {
            line.write(b);
            b = text.read();
        }
        ByteBuffer bytes = ByteBuffer.wrap(line.toByteArray());
        return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
    }
}
