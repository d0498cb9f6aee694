package io.raftctl.lab.playground;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.process.Host;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One node of a local cluster. This class locates the node's files and controls the node's process.
 */
public final class LocalNode {
    /** The state of the node's process. */
    public enum State {
        RUNNING,
        PAUSED,
        STOPPED
    }

    private static final Duration STOP_TIME = Duration.ofSeconds(10);
    private static final Duration KILL_TIME = Duration.ofSeconds(5);
    private static final int TAIL_LINES = 5;
    private static final String LOGGER_NAME = "raftd.log";

    /** A shell script that appends its input to file $1 and rotates that file to $1.1 at 4 MiB. */
    private static final String CAPPED_LOG = """
            size=$(wc -c 2>/dev/null <"$1") || size=0
            while IFS= read -r line || [ -n "$line" ]; do
                [ "$size" -lt 4194304 ] || { mv -f "$1" "$1.1"; size=0; }
                printf '%s\\n' "$line" >>"$1"
                size=$((size + ${#line} + 1))
            done
            """;

    private final String id;
    private final int port;
    private final int nodes;
    private final Path dir;

    /** {@code nodes} is how many nodes share the memory that one raftd would take. */
    LocalNode(String id, int port, Path dir, int nodes) {
        this.nodes = nodes;
        this.id = id;
        this.port = port;
        this.dir = dir;
    }

    public String id() {
        return id;
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    public Path dataDir() {
        return dir.resolve("data");
    }

    public Path logFile() {
        return dir.resolve("raftd.log");
    }

    private Path readyFile() {
        return dir.resolve("ready");
    }

    int port() {
        return port;
    }

    Path dir() {
        return dir;
    }

    /** Returns the process id, or null if the node is stopped. */
    public @Nullable Long pid() {
        List<Long> pids = Host.LOCAL.processesWith("--data", dataDir().toString());
        return pids.isEmpty() ? null : pids.getFirst();
    }

    public State state() {
        Long pid = pid();
        if (pid == null) {
            return State.STOPPED;
        }
        return Host.LOCAL.isPaused(pid) ? State.PAUSED : State.RUNNING;
    }

    /** Starts raftd with the given extra options. The new process can outlive raftctl. */
    Process start(Path daemon, List<String> options) {
        List<String> command = new ArrayList<>(List.of(
                daemon.toString(),
                "--id",
                id,
                "--listen",
                address(),
                "--data",
                dataDir().toString(),
                "--segment-size",
                "4MiB",
                "--ready-file",
                readyFile().toString(),
                "--enable-fault-injection"));
        command.addAll(options);
        ProcessBuilder raftd = new ProcessBuilder(Host.LOCAL.detached(command));
        raftd.environment().put("RAFTD_SHARED_BY", Integer.toString(nodes));
        if (!Files.exists(logFile())) {
            // No cluster can miss this node, so it need not wait for calls before it founds one.
            raftd.environment().put("RAFTD_NEW_NODE", "1");
        }
        List<String> logger = Host.LOCAL.detached(
                List.of("sh", "-c", CAPPED_LOG, LOGGER_NAME, logFile().toString()));
        try {
            Files.createDirectories(dir);
            Files.deleteIfExists(readyFile());
            return ProcessBuilder.startPipeline(List.of(
                            raftd.redirectInput(new File("/dev/null")).redirectErrorStream(true),
                            new ProcessBuilder(logger)
                                    .redirectOutput(Redirect.DISCARD)
                                    .redirectError(Redirect.DISCARD)))
                    .getFirst();
        } catch (IOException e) {
            throw PlaygroundException.failed("cannot start " + id, e);
        }
    }

    boolean isReady() {
        return Files.exists(readyFile());
    }

    /**
     * Builds the error for a process that exited during startup. The details quote the last lines
     * of {@code raftd.log}.
     */
    PlaygroundException failed(Process process) {
        Deadline.after(STOP_TIME).await(this::isGone);
        return new PlaygroundException(
                ErrorCode.FAILED,
                id + " exited with code " + process.exitValue() + " while starting",
                logTail(),
                "read its log: " + logFile());
    }

    private List<String> logTail() {
        try {
            List<String> lines = Files.readAllLines(logFile());
            return lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size());
        } catch (IOException e) {
            return List.of("cannot read " + logFile() + ": " + FileProblem.reason(e));
        }
    }

    /** Sends SIGTERM, and SIGKILL after a timeout. Returns false if the node was not running. */
    boolean stop() {
        Long pid = pid();
        if (pid == null) {
            return false;
        }
        Host.LOCAL.signal("TERM", pid);
        Host.LOCAL.signal("CONT", pid);
        if (!Deadline.after(STOP_TIME).await(this::isGone)) {
            kill();
        }
        return true;
    }

    /** Sends SIGKILL and waits for the exit. Returns false if the node was not running. */
    boolean kill() {
        Long pid = pid();
        if (pid == null) {
            return false;
        }
        Host.LOCAL.signal("KILL", pid);
        if (!Deadline.after(KILL_TIME).await(this::isGone)) {
            throw new PlaygroundException(
                    ErrorCode.FAILED,
                    id + " (process " + pid + ") is still running after SIGKILL",
                    "ps -l -p " + pid);
        }
        return true;
    }

    /** Returns whether both raftd and the script that writes {@code raftd.log} have exited. */
    private boolean isGone() {
        return pid() == null
                && Host.LOCAL.processesWith(LOGGER_NAME, logFile().toString()).isEmpty();
    }
}
