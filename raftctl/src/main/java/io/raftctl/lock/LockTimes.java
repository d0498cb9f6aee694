package io.raftctl.lock;

import io.raftctl.cli.Failure;
import io.raftctl.output.Text;
import io.raftctl.process.TimeLeft;
import io.raftd.client.api.HeldLock;
import io.raftd.units.Quantities;

import java.time.Duration;

/**
 * Says when a holder renews its lock, and when its command gets the signals TERM and KILL if
 * renewals fail. All times count from the moment just before the last confirmed renewal was sent.
 */
record LockTimes(Duration ttl, Duration grace) {
    /** The leader may delay a renewal by 200 ms, and two renewals must fit before TERM. */
    private static final long MIN_MARGIN_MS = 500;

    LockTimes {
        if (ttl.minus(grace).toMillis() < MIN_MARGIN_MS) {
            throw Failure.usage("--grace " + Text.duration(grace.toMillis())
                            + " must be at least 500ms below --ttl "
                            + Text.duration(ttl.toMillis()))
                    .withNext(
                            ttl.toSeconds() < 1
                                    ? "--ttl 15s --grace 5s"
                                    : "--grace " + Text.exactly(ttl.toMillis() / 300 * 100)
                                            + ", or a longer --ttl");
        }
    }

    /**
     * KILL comes at 95% of the ttl. The rest allows for clocks that differ in rate, and for the
     * kill itself.
     */
    Duration killAfter() {
        return Quantities.fraction(ttl, 19, 20);
    }

    /**
     * TERM normally comes one grace period before the ttl ends. With a long ttl, that would be
     * close to KILL or even after it, so TERM comes one grace period before KILL instead.
     */
    Duration termAfter() {
        return (ttl.toMillis() > 10 * grace.toMillis() ? killAfter() : ttl).minus(grace);
    }

    /** Renewals come more often if a long grace period leaves little time before TERM. */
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
