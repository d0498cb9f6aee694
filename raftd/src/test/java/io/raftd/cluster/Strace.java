package io.raftd.cluster;

import static org.awaitility.Awaitility.await;

import io.raftd.fixture.DaemonProcess;
import io.raftd.testing.Subprocess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Uses strace to record the system calls of a test daemon, or to inject faults into them. A count
 * such as {@code when=3} applies separately to each thread and each system call.
 */
final class Strace {
    static final String FSYNCS = "fsync,fdatasync";

    private static final Duration BOUND = Duration.ofSeconds(20);

    interface TracedAction {
        void run() throws Exception;
    }

    private Strace() {}

    /**
     * Returns a command prefix that starts a daemon under strace and injects faults until the
     * daemon exits. For speed, strace normally uses a seccomp filter to intercept only the given
     * calls. If the fault is a signal, strace runs without the filter and intercepts every call.
     */
    static List<String> from(String calls, String injection) {
        List<String> command = new ArrayList<>(List.of("strace", "-D", "-f"));
        if (!injection.contains("signal")) {
            command.add("--seccomp-bpf");
        }
        command.addAll(options(calls, injection));
        return command;
    }

    /** Injects faults into a running daemon during the action. Strace writes to {@code output}. */
    static void during(
            DaemonProcess daemon, Path output, String calls, String injection, TracedAction action)
            throws Exception {
        attached(daemon, output, options(calls, injection), action);
    }

    /**
     * Records a running daemon's system calls during the action, in a file for {@link CallTrace}.
     */
    static void recorded(DaemonProcess daemon, Path file, String calls, TracedAction action)
            throws Exception {
        List<String> options = List.of(
                "-ttt", "-T", "-xx", "-s", "4096", "-o", file.toString(), "-e", "trace=" + calls);
        attached(daemon, file.resolveSibling(file.getFileName() + ".strace"), options, action);
    }

    private static void attached(
            DaemonProcess daemon, Path output, List<String> options, TracedAction action)
            throws Exception {
        Files.deleteIfExists(output);
        Process strace = Subprocess.of("strace", "-f")
                .with(options)
                .with("-p", Long.toString(daemon.pid()))
                .mergeErrors()
                .output(output)
                .start();
        try {
            await().atMost(BOUND)
                    .until(() ->
                            Files.readString(output).contains("attached") || !strace.isAlive());
            action.run();
        } finally {
            strace.destroy();
            strace.waitFor();
        }
    }

    private static List<String> options(String calls, String injection) {
        return List.of(
                "-o",
                "/dev/null",
                "-e",
                "trace=" + calls,
                "-e",
                "inject=" + calls + ":" + injection);
    }
}
