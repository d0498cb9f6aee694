package io.raftctl.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the command line that starts a user's command as a shell would have started it. Where Java
 * cannot do that itself, small programs go first, and each replaces itself with the next.
 */
final class ExecLine {
    /** Before Java 20, a child inherits the JVM's blocked SIGQUIT. */
    private static final List<String> UNBLOCK_QUIT = Runtime.version().feature() < 20
            ? ifItRuns("env", "--default-signal=QUIT", "--", "nice", "-n", "0", "--")
            : List.of();

    private ExecLine() {}

    static List<String> of(List<String> words, boolean ownSession) {
        List<String> line = new ArrayList<>(UNBLOCK_QUIT);
        if (ownSession) {
            line.addAll(Host.LOCAL.detached(List.of()));
        }
        line.addAll(words);
        return line;
    }

    /**
     * Returns the words if they can start a program, and otherwise none. The option of env needs
     * coreutils 8.31. Without nice, env would take a program with = in its name for a variable.
     */
    private static List<String> ifItRuns(String... prefix) {
        ProcessBuilder trial = new ProcessBuilder(prefix)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        trial.command().add("true");
        try {
            return trial.start().onExit().join().exitValue() == 0 ? List.of(prefix) : List.of();
        } catch (IOException missing) {
            return List.of();
        }
    }
}
