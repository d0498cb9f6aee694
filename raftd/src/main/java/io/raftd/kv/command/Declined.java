package io.raftd.kv.command;

/**
 * The result of a {@link MvccCommand} or a query that the key-value store refused to execute. The
 * store is unchanged, and {@code cause} gives the reason.
 *
 * @param revision normally the store's current revision (its counter of writes). If the cause is
 *     COMPACTED, this is the oldest revision that can still be read.
 */
public record Declined(Cause cause, long revision) implements CommandResult {
    /** The possible causes. Their order is part of the snapshot format. */
    public enum Cause {
        /** The requested revision is too old for the store's history of changes. */
        COMPACTED,

        /** The store has not reached the requested revision yet. */
        FUTURE_REVISION,

        /** No lease has the given id. */
        LEASE_NOT_FOUND,

        /** A lease with the given id already exists. */
        LEASE_EXISTS,

        /** A put was meant to keep a key's value or lease, but the key does not exist. */
        KEY_NOT_FOUND,

        /** The command requires a lock that the client no longer holds. */
        LOCK_LOST,

        /** The lease cannot be revoked, because one of its keys is outside the permitted prefix. */
        OUTSIDE_PREFIX,

        /** A lease of a {@link MvccCommand.Confined} has keys that the client may not write. */
        FOREIGN_LEASE,
        USER_EXISTS,
        USER_NOT_FOUND,
        ROLE_EXISTS,
        ROLE_NOT_FOUND,
        ROLE_NOT_GRANTED,
        PERMISSION_NOT_GRANTED,
        /** Authentication cannot be turned on without the user root. */
        NO_ROOT_USER,
        /** Nor if that user lacks the role root. */
        NO_ROOT_ROLE,
        /** While authentication is on, root must stay, and keep its role. */
        ROOT_IS_NEEDED,
        /** The users and roles would exceed their size limit. */
        TOO_MANY_ACCOUNTS,
        /** An import would replace keys that a client has written. */
        WRITTEN_TO
    }
}
