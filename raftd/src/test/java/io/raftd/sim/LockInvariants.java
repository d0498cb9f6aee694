package io.raftd.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.raftd.keys.LockKeys;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.Item;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * Checks the safety of one lock in a simulation. A client must hold the lock in the store whenever
 * the client believes that it holds the lock. All times are virtual.
 */
final class LockInvariants {
    static final String LOCK = "job";

    /**
     * The key to which each holder writes its lock token. The write is fenced, which means that the
     * store must reject it if the writer has lost the lock.
     */
    static final String GUARDED = "guarded";

    private final EventQueue events;
    private final Map<Long, Tenure> byLease = new HashMap<>();

    /** The tokens of the keys that are in the lock's queue. */
    private final TreeSet<Long> queue = new TreeSet<>();

    private Tenure holder = new Tenure();
    private long holderToken;

    /** Records until when a client relies on one lease, and when that lease really ended. */
    private static final class Tenure {
        long trustedUntil;
        long releasedAt = Long.MAX_VALUE;
        long endedAt = Long.MAX_VALUE;

        long usedUntil() {
            return Math.min(trustedUntil, releasedAt);
        }
    }

    LockInvariants(EventQueue events) {
        this.events = events;
    }

    private Tenure tenure(long lease) {
        return byLease.computeIfAbsent(lease, id -> new Tenure());
    }

    /** Returns the token of the latest holder, or 0. */
    long holderToken() {
        return holderToken;
    }

    /**
     * Records that a client relies on its lease until the given time, because of an answer from the
     * cluster.
     */
    void trusted(long lease, long until) {
        Tenure tenure = tenure(lease);
        tenure.trustedUntil = Math.max(tenure.trustedUntil, until);
        checkNotEarly(lease);
    }

    void released(long lease) {
        tenure(lease).releasedAt = events.now();
    }

    /**
     * Records that a client is first in the queue. The client takes the lock if it still relies on
     * its lease. Returns whether the client took the lock.
     */
    boolean acquire(long lease, long token) {
        if (tenure(lease).usedUntil() <= events.now()) {
            return false;
        }
        Violation.unless(
                holder.usedUntil() <= events.now() && holderToken < token,
                "Mutual exclusion: token %d gets the lock, but token %d holds it until %,d us",
                token,
                holderToken,
                holder.usedUntil() / 1000);
        holder = tenure(lease);
        holderToken = token;
        return true;
    }

    /** Checks a change when the first node applies it. */
    void changed(Change change) {
        String key = new String(change.key(), UTF_8);
        if (key.equals(GUARDED)) {
            long token = Long.parseLong(new String(requireNonNull(change.item()).value(), UTF_8));
            Violation.unless(
                    !queue.isEmpty() && queue.first() == token,
                    "Fence: token %d writes, but the lock's queue is %s",
                    token,
                    queue);
        } else if (key.startsWith(LockKeys.PREFIX) && change.item() != null) {
            queue.add(change.item().createRevision());
        } else if (key.startsWith(LockKeys.PREFIX)) {
            Item gone = requireNonNull(change.previous());
            queue.remove(gone.createRevision());
            tenure(gone.lease()).endedAt = events.now();
            checkNotEarly(gone.lease());
        }
    }

    private void checkNotEarly(long lease) {
        Tenure tenure = tenure(lease);
        Violation.unless(
                tenure.usedUntil() <= tenure.endedAt,
                "Lease: %x ends at %,d us, but its holder trusts it until %,d us",
                lease,
                tenure.endedAt / 1000,
                tenure.usedUntil() / 1000);
    }
}
