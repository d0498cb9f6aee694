package io.raftctl.keys.lock;

import io.raftctl.cli.Failure;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.process.ChildCommand;
import io.raftctl.cli.process.TimeLeft;
import io.raftd.client.api.HeldLock;
import io.raftd.units.Quantities;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes the schedule for a command that runs under a lock. The lock is lost unless it is renewed
 * within {@code ttl}. If renewals fail, the command must stop before the lock expires. It first
 * gets the signal TERM, and then KILL after a grace period. All times are measured from just before
 * the last confirmed renewal was sent.
 */
record LockTimes(Duration ttl, Duration grace) {
    /**
     * The minimum difference between the ttl and the grace period. It leaves time for two renewals
     * before TERM, even if each takes 200 ms.
     */
    private static final long MIN_MARGIN_MS = 500;

    private static final Duration DEFAULT_TTL = Duration.ofSeconds(15);

    /**
     * The least time from KILL to the end of the lock. A busy machine needs several hundred
     * milliseconds to find and kill a tree of processes, however short the ttl is.
     */
    private static final Duration KILL_TIME = Duration.ofMillis(750);

    /** Checks the values of {@code --ttl} and {@code --grace}. Null stands for the default. */
    static LockTimes of(@Nullable Duration ttl, @Nullable Duration grace) {
        LockTimes times = new LockTimes(
                ttl == null ? DEFAULT_TTL : ttl, grace == null ? ChildCommand.GRACE : grace);
        if (times.ttl.minus(times.grace).toMillis() >= MIN_MARGIN_MS) {
            return times;
        }
        String shorter = "--grace " + Text.exactly(times.ttl.toMillis() / 300 * 100);
        throw Failure.usage((grace == null ? "the default --grace of " : "--grace ")
                        + Text.duration(times.grace.toMillis())
                        + " must be at least 500ms shorter than "
                        + (ttl == null ? "the default --ttl of " : "--ttl ")
                        + Text.duration(times.ttl.toMillis()))
                .withNext(
                        times.ttl.toSeconds() < 1
                                ? "--ttl 15s --grace 5s"
                                : (grace == null ? "add " : "use ") + shorter
                                        + ", or use a longer --ttl");
    }

    /**
     * Returns the time at which KILL is sent, which is at 95% of the ttl. The remaining 5% allows
     * for clocks that run at different rates, and for the time that the kill takes.
     */
    Duration killAfter() {
        return Quantities.fraction(ttl, 19, 20);
    }

    /**
     * Returns the time at which the cluster lets the lock expire. That is the ttl, or a little more
     * if 5% of the ttl are too short for the kill.
     */
    Duration expireAfter() {
        return Collections.max(List.of(ttl, killAfter().plus(KILL_TIME)));
    }

    /**
     * Returns the time at which TERM is sent, which is normally one grace period before the ttl
     * ends. If the ttl is longer than ten grace periods, that time would be close to KILL or even
     * after it. In that case, TERM is sent one grace period before KILL instead.
     */
    Duration termAfter() {
        return (ttl.toMillis() > 10 * grace.toMillis() ? killAfter() : ttl).minus(grace);
    }

    /**
     * Returns the interval between renewals, which is normally a third of the ttl. The interval is
     * shorter if a long grace period leaves little time before TERM.
     */
    Duration renewEvery() {
        return Quantities.fraction(3 * grace.toMillis() > ttl.toMillis() ? termAfter() : ttl, 1, 3);
    }

    TimeLeft left(HeldLock lock) {
        Duration age = lock.renewedAt().elapsed();
        return new TimeLeft(
                lock.isHeld() ? termAfter().minus(age) : Duration.ZERO,
                killAfter().minus(age));
    }
}
