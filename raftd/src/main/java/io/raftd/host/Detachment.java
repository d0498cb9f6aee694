package io.raftd.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.config.ExitCode;
import io.raftd.config.ExitException;
import io.raftd.files.FileProblem;
import io.raftd.text.TerminalText;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;

/**
 * The node's side of {@code start} and {@code --detach}. The launcher has started this process in
 * the background, and reads its output until it is ready. common/bin/detach.sh describes the marked
 * lines.
 */
public final class Detachment {
    private static final OutputStream LAUNCHER = new FileOutputStream(FileDescriptor.out);

    private Detachment() {}

    /** Returns whether a launcher waits for this process. */
    public static boolean isAwaited() {
        return Boolean.getBoolean("raftd.detach");
    }

    /**
     * Tells the launcher that the JVM runs, and from then on marks what is printed to standard
     * output, which shares its pipe with standard error.
     */
    public static void begin() {
        System.out.print("jvm>\n");
        System.setOut(new PrintStream(new MarkedLines(), false, UTF_8));
    }

    /**
     * Releases the caller's standard input, and lets the launcher return. Throws ExitException if
     * the launcher was killed, because then nobody knows that the node runs.
     */
    public static void complete(Path logFile) {
        System.err.println(
                "raftd: running as process " + ProcessHandle.current().pid() + "; messages go to "
                        + TerminalText.escape(logFile.toString()));
        String escaped = logFile.toString().replace("\\", "\\\\").replace("\n", "\\n");
        try {
            System.in.close();
            LAUNCHER.write(("log> " + escaped + "\n").getBytes(UTF_8));
        } catch (IOException e) {
            throw new ExitException(
                    ExitCode.FAILED,
                    "the command that started the node exited before the node was ready: "
                            + FileProblem.reason(e),
                    "run it again");
        }
    }

    /** Sends each line in one write, so that no message gets into the middle of it. */
    private static final class MarkedLines extends OutputStream {
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        @Override
        public void write(int b) throws IOException {
            line.write(b);
            if (b == '\n') {
                String text = line.toString(UTF_8);
                line.reset();
                LAUNCHER.write(("out> " + text).getBytes(UTF_8));
            }
        }
    }
}
