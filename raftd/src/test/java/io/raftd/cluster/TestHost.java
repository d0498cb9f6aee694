package io.raftd.cluster;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import com.sun.security.auth.module.UnixSystem;
import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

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

    /** Requires root, which alone can do {@code what}. */
    public static void needsRoot(String what) {
        if (!isRoot()) {
            missing("only root can " + what);
        }
    }

    /** Requires root, and the tools to create and mount file systems. */
    public static void needsMounts() throws IOException {
        needsRoot("mount file systems");
        needs("losetup", "--version");
        needs("mkfs.ext4", "-V");
    }

    /**
     * Returns the words that run a command as root in a new namespace, such as {@code --net}. Only
     * other users need a user namespace for that. In one, root would lose its access to a checkout
     * below another user's home directory, as under sudo.
     */
    public static List<String> unshare(String namespace) {
        return isRoot()
                ? List.of("unshare", namespace)
                : List.of("unshare", "--map-root-user", namespace);
    }

    private static boolean isRoot() {
        return new UnixSystem().getUid() == 0;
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
