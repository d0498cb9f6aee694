package io.raftctl.process;

import java.time.Duration;

/** The time until a command gets TERM, and until it gets KILL. Zero or less means at once. */
public record TimeLeft(Duration untilTerm, Duration untilKill) {
    /** Returns whether the command must stop. */
    public boolean isOver() {
        return untilTerm.compareTo(Duration.ZERO) <= 0;
    }
}
