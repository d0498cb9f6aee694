package io.raftctl.member;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Value;
import java.time.Duration;

/** The options that limit how long a command waits for a joining node to catch up. */
final class JoinTimeouts {
    private static final Duration NO_LIMIT = Duration.ofDays(10_000);

    private final Value<Duration> stallTimeout;

    JoinTimeouts(Syntax syntax) {
        stallTimeout =
                syntax.duration("--stall-timeout DURATION", """
                give up if a new member makes no progress for this long (default 30s)
                """).orElse(Globals.STALL_TIMEOUT);
    }

    /**
     * Creates a {@link JoinProcedure} that keeps waiting as long as the learners make progress. If
     * {@code --timeout} is given, that option limits the total time.
     */
    JoinProcedure startJoin(Globals globals, ChangeRequester changes) {
        Deadline deadline = globals.deadline(globals.timeout(NO_LIMIT));
        return new JoinProcedure(
                changes, new CatchUp(globals, changes.probe(), stallTimeout.get(), deadline));
    }
}
