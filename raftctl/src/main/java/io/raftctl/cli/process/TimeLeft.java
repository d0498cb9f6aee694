package io.raftctl.cli.process;

import java.time.Duration;

/**
 * The time left until a running command is sent the signals TERM and KILL. A duration of zero or
 * less means that the signal is due now.
 */
public record TimeLeft(Duration untilTerm, Duration untilKill) {
    /** Returns whether the command must stop. */
    public boolean isOver() {
        return untilTerm.compareTo(Duration.ZERO) <= 0;
    }
}
