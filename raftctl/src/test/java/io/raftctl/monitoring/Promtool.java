package io.raftctl.monitoring;

import io.raftctl.house.RequiredPrograms;
import io.raftd.testing.Subprocess;

/** Runs promtool, the Prometheus tool that checks metrics and alert rules. */
public final class Promtool {
    private Promtool() {}

    /** Runs promtool with the given standard input, and asserts that it succeeds. */
    public static void run(String input, String... arguments) {
        RequiredPrograms.needs("promtool");
        Subprocess.of("promtool").with(arguments).input(input).mergeErrors().succeed();
    }
}
