package io.raftctl.e2e;

import io.raftd.testing.Subprocess;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/**
 * A shell in a private tmux session. Tests use it to type into a real terminal, read the screen and
 * resize the window.
 */
final class Tmux implements AutoCloseable {
    private final Path socket;
    private final Map<String, String> environment;

    /** Starts a shell in {@code directory}, in a window of 80 columns and 24 rows. */
    Tmux(Path directory, Map<String, String> environment) {
        this.socket = directory.resolve("tmux");
        this.environment = environment;
        String shell = "cd '" + directory + "' && exec sh";
        run("new-session", "-d", "-x", "80", "-y", "24", shell);
    }

    private String run(String... words) {
        return Subprocess.of("tmux", "-S", socket.toString(), "-f", "/dev/null")
                .with(words)
                .env(environment)
                .env(Map.of("LC_ALL", "C.UTF-8", "PS1", "$ "))
                .mergeErrors()
                .succeed();
    }

    void line(String text) {
        run("send-keys", "-l", text);
        press("Enter");
    }

    /** Presses a key, given by its tmux name such as {@code C-c}. */
    void press(String key) {
        run("send-keys", key);
    }

    void resize(int columns, int rows) {
        run("resize-window", "-x", "" + columns, "-y", "" + rows);
    }

    String screen() {
        return run("capture-pane", "-p");
    }

    /** Waits until the screen's text satisfies {@code wanted}, and returns that text. */
    String await(Predicate<String> wanted) {
        return Awaitility.await().atMost(ProcessCluster.BOUND).until(this::screen, wanted);
    }

    /** Reports whether the alternate screen is active and whether the cursor is visible. */
    String state() {
        return run("display-message", "-p", "alternate #{alternate_on} cursor #{cursor_flag}")
                .strip();
    }

    /** Returns the process that the shell is running. */
    ProcessHandle program() {
        long shell = Long.parseLong(run("display-message", "-p", "#{pane_pid}").strip());
        return ProcessHandle.of(shell).orElseThrow().children().findFirst().orElseThrow();
    }

    /** Closes the terminal, as a dropped connection does. Another window keeps the server alive. */
    void hangUp() {
        run("new-window", "-d", "sh");
        run("kill-pane");
    }

    @Override
    public void close() {
        run("kill-server");
    }
}
