package io.raftctl.backup;

import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;

import java.time.Duration;

/**
 * The {@code --stall-timeout} option, which limits how long a {@code raftctl snapshot} command
 * waits for progress.
 */
public final class SnapshotTimeouts {
    /** A duration longer than any system's uptime. */
    static final Duration NO_LIMIT = Duration.ofDays(10_000);

    private Duration stallTimeout = Globals.STALL_TIMEOUT;

    public void describe(Syntax syntax) {
        syntax.option("--stall-timeout")
                .label("DURATION")
                .about("fail after this long without progress (default 30s);"
                        + " the total time is unlimited unless you give --timeout")
                .takes(Duration.class, value -> stallTimeout = value);
    }

    /** Starts the stall timer. The total time is unlimited unless {@code --timeout} is given. */
    public TransferDeadline begin(Globals globals) {
        return new TransferDeadline(globals, stallTimeout, globals.timeout(NO_LIMIT));
    }
}
