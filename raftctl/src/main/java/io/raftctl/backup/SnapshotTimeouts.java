package io.raftctl.backup;

import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Value;
import java.time.Duration;

/**
 * The {@code --stall-timeout} option, which limits how long a {@code raftctl snapshot} command
 * waits for progress.
 */
public final class SnapshotTimeouts {
    /** A duration longer than any system's uptime. */
    static final Duration NO_LIMIT = Duration.ofDays(10_000);

    private final Value<Duration> stallTimeout;

    public SnapshotTimeouts(Syntax syntax) {
        stallTimeout =
                syntax.duration("--stall-timeout DURATION", """
                fail after this long without progress (default 30s); the total time is unlimited
                unless you give --timeout
                """).orElse(Globals.STALL_TIMEOUT);
    }

    /** Starts the stall timer for a verb that lacks the option. */
    public static TransferDeadline usual(Globals globals) {
        return new TransferDeadline(globals, Globals.STALL_TIMEOUT, globals.timeout(NO_LIMIT));
    }

    /** Starts the stall timer. The total time is unlimited unless {@code --timeout} is given. */
    public TransferDeadline begin(Globals globals) {
        return new TransferDeadline(globals, stallTimeout.get(), globals.timeout(NO_LIMIT));
    }
}
