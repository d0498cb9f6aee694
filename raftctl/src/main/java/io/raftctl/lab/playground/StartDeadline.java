package io.raftctl.lab.playground;

import io.raftctl.cli.Deadline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The end of the wait for starting nodes. A node answers nobody while it loads its data, so its
 * progress is what Linux says that it has read.
 */
final class StartDeadline {
    private static final Duration INTERVAL = Duration.ofMillis(200);

    private final NodeLauncher.Settings settings;
    private final Map<LocalNode, Process> processes;
    private Deadline deadline;
    private long readMiB;

    StartDeadline(NodeLauncher.Settings settings, Map<LocalNode, Process> processes) {
        this.settings = settings;
        this.processes = processes;
        deadline = Deadline.after(settings.timeout());
    }

    boolean isOver() {
        long before = readMiB;
        readMiB = processes.entrySet().stream()
                .filter(each -> settings.extensible() && !each.getKey().isReady())
                .mapToLong(each -> bytesRead(each.getValue()) >> 20)
                .sum();
        if (readMiB != before) {
            deadline = Deadline.after(settings.timeout());
        }
        return deadline.isOver();
    }

    /** Waits until the condition holds. Returns false if the time is up first. */
    boolean await(BooleanSupplier condition) {
        while (!Deadline.after(deadline.left(Duration.ZERO, INTERVAL)).await(condition)) {
            if (isOver()) {
                return false;
            }
        }
        return true;
    }

    /** Returns 0 if the process has ended, or the system does not count. */
    private static long bytesRead(Process process) {
        try {
            String first = Files.readAllLines(Path.of("/proc/" + process.pid() + "/io"))
                    .getFirst();
            return Long.parseLong(first.substring(first.indexOf(' ') + 1));
        } catch (IOException unknown) {
            return 0;
        }
    }
}
