package io.raftd.cluster;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Checks that the host has the tools and privileges that a test requires. If something is missing,
 * the test is skipped and the reason is reported. With {@code -Drequire.root=true}, the test fails
 * instead.
 */
public final class TestHost {
    private TestHost() {}

    /** Requires a working strace. */
    static void needsStrace() {
        needs("strace", "-o", "/dev/null", "true");
    }

    /** Requires root, and the tools to create and mount file systems. */
    public static void needsMounts() throws IOException {
        if (!Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0)) {
            missing("only root can mount file systems");
        }
        needs("losetup", "--version");
        needs("mkfs.ext4", "-V");
    }

    /** Requires that the command exists and succeeds. */
    public static void needs(String... command) {
        try {
            Ended trial = Subprocess.of(command).mergeErrors().run();
            if (trial.exit() != 0) {
                missing(command[0] + " does not work here: " + trial.out());
            }
        } catch (UncheckedIOException e) {
            missing(String.valueOf(e.getMessage()));
        }
    }

    private static void missing(String reason) {
        if (Boolean.getBoolean("require.root")) {
            fail(reason);
        }
        abort(reason);
    }
}
