package io.raftd.kv.command;

import java.util.List;

/**
 * A command that needs the multi-version store, which keeps leases and a history: a transaction, or
 * a command on leases or on the history.
 *
 * <p>The constructors throw IllegalArgumentException for arguments that are out of bounds.
 */
public sealed interface MvccCommand extends Command
        permits Transaction,
                AccountChange,
                MvccCommand.Advance,
                MvccCommand.Fenced,
                MvccCommand.Confined,
                MvccCommand.Grant,
                MvccCommand.Renew,
                MvccCommand.Revoke,
                MvccCommand.Expire,
                MvccCommand.Compact,
                MvccCommand.LimitHistory,
                MvccCommand.TrimHistory {
    /** The feature level at which the store starts its history. */
    int LEVEL = 2;

    /** The size limit with which a history starts. */
    long SMALL_HISTORY_BYTES = 64L << 20;

    /** The maximum time to live (TTL) of a lease. etcd has the same limit. */
    long MAX_TTL_MS = 9_000_000_000_000L;

    /**
     * Runs a command only if the client still holds a lock. The client holds the lock if the lock's
     * key exists and was created at revision {@code token}.
     */
    record Fenced(byte[] key, long token, Command command) implements MvccCommand {
        public Fenced {
            Command.checkKey(key);
        }
    }

    /**
     * Runs a command only if a client may change these leases. It is limited either to a key
     * prefix, or to the keys that a stored user may write.
     */
    record Confined(byte[] prefix, String user, List<Long> leases, Command command)
            implements MvccCommand {
        public Confined(byte[] prefix, List<Long> leases, Command command) {
            this(prefix, "", leases, command);
        }
    }

    /**
     * Creates a lease. If the id is 0, the store chooses an id.
     *
     * @param owner the key prefix of the client that asks, or empty for a lease without an owner
     */
    record Grant(long id, long ttlMs, byte[] owner) implements MvccCommand {
        public Grant {
            checkTtl(ttlMs);
            if (owner.length > 0) {
                Command.checkKey(owner);
            }
        }

        public Grant(long id, long ttlMs) {
            this(id, ttlMs, new byte[0]);
        }
    }

    /** Restarts the timers of the given leases, each with its full TTL. Unknown ids are ignored. */
    record Renew(List<Long> ids) implements MvccCommand {}

    /**
     * Deletes a lease and its keys. The command is declined unless every key of the lease matches
     * {@code prefix}. A key matches if it starts with the prefix, or if it belongs to a lock whose
     * name starts with the prefix.
     */
    record Revoke(long id, byte[] prefix) implements MvccCommand {
        /**
         * Returns a command that is declined if the lease has any key. Its prefix is longer than a
         * key can be, which has this effect in every release.
         */
        public static Revoke ifEmpty(long id) {
            return new Revoke(id, new byte[MAX_KEY_BYTES + 1]);
        }

        public boolean isIfEmpty() {
            return prefix.length > MAX_KEY_BYTES;
        }
    }

    /**
     * Revokes the leases whose deadline has passed when this command is applied. The command does
     * not name the leases, because a client may renew a lease after the leader has proposed the
     * command.
     */
    record Expire() implements MvccCommand {
        /** How many leases one command removes at most. All replicas must agree. */
        public static final int MAX_LEASES = 256;
    }

    /** Raises the store's revision to at least this one. If it rises, the history is emptied. */
    record Advance(long revision) implements MvccCommand {
        public Advance {
            RestoreStep.checkRevision(revision);
        }
    }

    /** Removes all changes that are older than the given revision from the history. */
    record Compact(long revision) implements MvccCommand {}

    /** Sets the maximum size of a history that has never been trimmed. */
    record LimitHistory(long bytes) implements MvccCommand {
        public LimitHistory {
            if (bytes < 1) {
                throw new IllegalArgumentException(
                        "the history limit " + bytes + " must be positive");
            }
        }
    }

    static void checkTtl(long ttlMs) {
        if (ttlMs < 1 || ttlMs > MAX_TTL_MS) {
            throw new IllegalArgumentException(
                    "the TTL is " + ttlMs + " ms; it must be 1 to " + MAX_TTL_MS + " ms");
        }
    }

    /**
     * Drops the changes before a revision. From then on, snapshots and the digest leave the changes
     * out.
     */
    record TrimHistory(long revision) implements MvccCommand {}
}
