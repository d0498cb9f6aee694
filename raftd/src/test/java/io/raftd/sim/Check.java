package io.raftd.sim;

/**
 * The checks of both simulators that may excuse a case, such as an outage whose witnesses have lost
 * their disks. A check that excuses too much passes whatever the code does. So each has a
 * <i>floor</i>: the percentage of its cases that it must judge, which {@link JudgedShares}
 * enforces.
 *
 * <p>A floor is a little below the share that a long series of runs prints: by about two standard
 * errors of that measurement, and by at least one point. If the kinds of run differ, the lowest
 * share counts. A change that lowers a floor must say which cases it excuses, and why.
 */
public enum Check {
    // The simulator of raftd.
    LENGTH_OF_HISTORY(52),
    READ_OF_THE_PAST(96),

    // The simulated operator of raftctl.
    ADVICE_IS_ACCEPTED(98),
    APPROVED_IS_SAFE(98),
    COMMAND_SUCCEEDS(25),
    EXIT_CODE(85),
    HELP_DOES_NO_HARM(82),
    NO_CAUSE_IS_HIDDEN(95),
    ONE_CAUSE(94),
    OUTAGE_HAS_A_LENGTH(45),
    OUTAGE_IS_EXPLAINED(50),
    OUTAGE_IS_TOLD(55),
    RECOVERY(48),
    TOLD_OUTAGE_IS_TRUE(91),
    VERDICT_NAMES_LINK(80),
    VERDICT_NAMES_NODE(96),
    VERDICT_OF_OUTAGE(79);

    final int floorPercent;

    Check(int floorPercent) {
        this.floorPercent = floorPercent;
    }
}
