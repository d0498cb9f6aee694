package io.raftctl.cli.process;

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
     * The command keeps the terminal, on which ssh and sudo ask for passwords, but ignores its
     * hangup and Ctrl-C. A write to a closed terminal or pipe could end the command too, so its
     * output goes through a process that then discards it. The shell does not read the words.
     */
    private static final String SHELTER = """
            trap '' HUP INT
            exec >&2
            if _dir=$(mktemp -d 2>/dev/null); then
                if mkfifo "$_dir/out"; then
                    ({ cat || cat >/dev/null; } <"$_dir/out" &)
                    exec >"$_dir/out" 2>&1
                fi
                rm -r "$_dir"
            fi
            exec "$@"
            """;

    private UnguardedCommand() {}

    /** Starts the command. Its output goes to standard error, and it reads only from a terminal. */
    public static Process start(Globals globals, List<String> words) throws IOException {
        boolean terminal = globals.console().isTerminal("STDIN");
        Map<String, String> environment = CallerEnvironment.of(globals);
        List<String> redirected = new ArrayList<>(List.of("/bin/sh", "-c", SHELTER, "raftctl"));
        redirected.addAll(words);
        ProcessBuilder builder = new ProcessBuilder(
                        terminal ? redirected : Host.LOCAL.detached(redirected))
                .inheritIO();
        if (!terminal) {
            builder.redirectInput(new File("/dev/null"));
        }
        CallerEnvironment.apply(environment, builder);
        return globals.machine().start(builder);
    }
}
