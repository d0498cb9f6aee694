package io.raftd.kv;

/**
 * The reason why a {@link CoordinationCommand} or a query had no effect.
 *
 * @param revision the oldest revision that is kept if the cause is COMPACTED, otherwise the store's
 *     revision
 */
public record Declined(Cause cause, long revision) implements CommandResult, QueryResult {
    /** The possible causes. Their order is part of the snapshot format. */
    public enum Cause {
        COMPACTED,
        FUTURE_REVISION,
        LEASE_NOT_FOUND,
        LEASE_EXISTS,
        KEY_NOT_FOUND,
        LOCK_LOST,
        OUTSIDE_PREFIX
    }
}
