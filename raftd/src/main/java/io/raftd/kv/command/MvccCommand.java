package io.raftd.kv.command;

import java.util.List;

/**
 * A command that needs the multi-version store, which keeps leases and a history: a transaction, or
 * a command on leases or on the history.
 *
 * <p>These commands need feature level {@value #LEVEL}. The constructors throw
 * IllegalArgumentException for arguments that are out of bounds.
 */
public sealed interface MvccCommand extends Command
        permits Transaction,
                MvccCommand.Fenced,
                MvccCommand.Grant,
                MvccCommand.Renew,
                MvccCommand.Revoke,
                MvccCommand.Expire,
                MvccCommand.Compact,
                MvccCommand.LimitHistory {
    int LEVEL = 2;

    /** The feature level that a {@link Grant} with an owner needs. */
    int OWNER_LEVEL = 3;

    /** The maximum time to live (TTL) of a lease. etcd has the same limit. */
    long MAX_TTL_MS = 9_000_000_000_000L;

    <R> R visit(Visitor<R> visitor);

    @Override
    default <R> R accept(Command.Handler<R> handler) {
        return handler.mvcc(this);
    }

    /** A visitor with one method per command type. */
    interface Visitor<R> {
        R transaction(Transaction transaction);

        R fenced(Fenced fenced);

        R grant(Grant grant);

        R renew(Renew renew);

        R revoke(Revoke revoke);

        R expire();

        R compact(Compact compact);

        R limitHistory(LimitHistory limit);
    }

    /**
     * Runs a command only if the client still holds a lock. The client holds the lock if the lock's
     * key exists and was created at revision {@code token}.
     */
    record Fenced(byte[] key, long token, Command command) implements MvccCommand {
        public Fenced {
            Command.checkKey(key);
        }

        @Override
        public <R> R visit(Visitor<R> visitor) {
            return visitor.fenced(this);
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

        @Override
        public <R> R visit(Visitor<R> visitor) {
            return visitor.grant(this);
        }
    }

    /** Restarts the timers of the given leases, each with its full TTL. Unknown ids are ignored. */
    record Renew(List<Long> ids) implements MvccCommand {
        @Override
        public <R> R visit(Visitor<R> visitor) {
            return visitor.renew(this);
        }
    }

    /**
     * Deletes a lease and its keys. The command is declined unless every key of the lease matches
     * {@code prefix}. A key matches if it starts with the prefix, or if it belongs to a lock whose
     * name starts with the prefix.
     */
    record Revoke(long id, byte[] prefix) implements MvccCommand {
        @Override
        public <R> R visit(Visitor<R> visitor) {
            return visitor.revoke(this);
        }
    }

    /**
     * Revokes the leases whose deadline has passed when this command is applied. The command does
     * not name the leases, because a client may renew a lease after the leader has proposed the
     * command.
     */
    record Expire() implements MvccCommand {
        @Override
        public <R> R visit(Visitor<R> visitor) {
            return visitor.expire();
        }
    }

    /** Removes all changes that are older than the given revision from the history. */
    record Compact(long revision) implements MvccCommand {
        @Override
        public <R> R visit(Visitor<R> visitor) {
            return visitor.compact(this);
        }
    }

    /** Sets the maximum size of the history. */
    record LimitHistory(long bytes) implements MvccCommand {
        public LimitHistory {
            if (bytes < 1) {
                throw new IllegalArgumentException(
                        "the history limit " + bytes + " is not positive");
            }
        }

        @Override
        public <R> R visit(Visitor<R> visitor) {
            return visitor.limitHistory(this);
        }
    }

    static void checkTtl(long ttlMs) {
        if (ttlMs < 1 || ttlMs > MAX_TTL_MS) {
            throw new IllegalArgumentException(
                    "the ttl is " + ttlMs + " ms; it must be 1 to " + MAX_TTL_MS);
        }
    }
}
