package io.raftctl.process;

import io.raftctl.cli.Globals;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Starts a user's command that must not be cut short. Unlike a {@link ChildCommand}, it outlives
 * raftctl, and so do the processes that it leaves behind.
 */
public final class UnguardedCommand {
    /**
     * Java cannot join two of its own streams. The shell passes the words on without reading them.
     */
    private static final List<String> TO_STDERR =
            List.of("/bin/sh", "-c", "exec \"$@\" >&2", "raftctl");

    private UnguardedCommand() {}

    /** Starts the command. Its output goes to standard error, and it reads only from a terminal. */
    public static Process start(Globals globals, List<String> words) throws IOException {
        boolean terminal = globals.console().isTerminal("STDIN");
        Map<String, String> environment = CallerEnvironment.of(globals);
        List<String> redirected = new ArrayList<>(TO_STDERR);
        redirected.addAll(words);
        ProcessBuilder builder =
                new ProcessBuilder(ExecLine.of(redirected, !terminal, environment)).inheritIO();
        if (!terminal) {
            builder.redirectInput(new File("/dev/null"));
        }
        CallerEnvironment.apply(environment, builder);
        return globals.machine().start(builder);
    }
}
