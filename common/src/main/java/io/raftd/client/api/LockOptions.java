package io.raftd.client.api;

import java.time.Duration;

/**
 * The settings with which a client acquires a lock or joins an election. The client keeps the lock
 * by renewing it periodically.
 *
 * @param ttl the time to live: how long the lock lasts after its last renewal
 * @param interval the time between renewals
 * @param holder a value that tells others who holds the lock. It is stored in the lock's key.
 */
public record LockOptions(Duration ttl, Duration interval, Bytes holder) {
    /** A ttl of 15 s and an empty holder value. */
    public static final LockOptions DEFAULT = ttl(Duration.ofSeconds(15));

    /** Checks the durations. */
    public LockOptions {
        LeaseKeeper.checkTtl(ttl);
        if (interval.isNegative()
                || interval.isZero()
                || interval.compareTo(ttl.dividedBy(2)) > 0) {
            throw new IllegalArgumentException("renewal interval " + interval
                    + " must be greater than zero and at most half of the ttl " + ttl);
        }
    }

    /** Returns options for a lock that ends this long after its last renewal. */
    public static LockOptions ttl(Duration ttl) {
        return new LockOptions(ttl, ttl.dividedBy(3), Bytes.EMPTY);
    }

    /** Sets the value of the lock's key, which tells others who holds the lock. */
    public LockOptions holder(String value) {
        return holder(Bytes.of(value));
    }

    /** Sets the value of the lock's key, which tells others who holds the lock. */
    public LockOptions holder(Bytes value) {
        return new LockOptions(ttl, interval, value);
    }

    /**
     * Sets the time between renewals. The default is a third of the ttl, and the maximum is half of
     * the ttl.
     */
    public LockOptions renewEvery(Duration time) {
        return new LockOptions(ttl, time, holder);
    }
}
