package io.raftd.kv;

import java.util.List;

/**
 * A command that needs feature level {@value #LEVEL}: a transaction, or a change to leases or to
 * the history. The constructors throw IllegalArgumentException for arguments that are out of
 * bounds.
 */
public sealed interface CoordinationCommand extends Command
        permits Transaction,
                CoordinationCommand.Fenced,
                CoordinationCommand.Grant,
                CoordinationCommand.Renew,
                CoordinationCommand.Revoke,
                CoordinationCommand.Expire,
                CoordinationCommand.Compact,
                CoordinationCommand.LimitHistory {
    int LEVEL = 2;

    /** The longest time to live of a lease, as in etcd. */
    long MAX_TTL_MS = 9_000_000_000_000L;

    <R> R visit(Visitor<R> visitor);

    @Override
    default <R> R accept(Command.Handler<R> handler) {
        return handler.coordinate(this);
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

    /** Runs a command only if a lock's key exists and was created at revision {@code token}. */
    record Fenced(byte[] key, long token, Command command) implements CoordinationCommand {
        public Fenced {
            Command.checkKey(key);
        }

        @Override
        public <R> R visit(Visitor<R> visitor) {
            return visitor.fenced(this);
        }
    }

    /** Creates a lease. If the id is 0, the store chooses one. */
    record Grant(long id, long ttlMs) implements CoordinationCommand {
        public Grant {
            checkTtl(ttlMs);
        }

        @Override
        public <R> R visit(Visitor<R> visitor) {
            return visitor.grant(this);
        }
    }

    /** Gives leases their full time to live again. Unknown ids are ignored. */
    record Renew(List<Long> ids) implements CoordinationCommand {
        @Override
        public <R> R visit(Visitor<R> visitor) {
            return visitor.renew(this);
        }
    }

    /** Deletes a lease and its keys, if each key or its lock's name starts with the prefix. */
    record Revoke(long id, byte[] prefix) implements CoordinationCommand {
        @Override
        public <R> R visit(Visitor<R> visitor) {
            return visitor.revoke(this);
        }
    }

    /**
     * Revokes the leases that are overdue when the entry is applied. The command names no lease, so
     * it cannot revoke one that was renewed in the meantime.
     */
    record Expire() implements CoordinationCommand {
        @Override
        public <R> R visit(Visitor<R> visitor) {
            return visitor.expire();
        }
    }

    /** Drops the changes before a revision from the history. */
    record Compact(long revision) implements CoordinationCommand {
        @Override
        public <R> R visit(Visitor<R> visitor) {
            return visitor.compact(this);
        }
    }

    /** Sets the maximum size of the history. */
    record LimitHistory(long bytes) implements CoordinationCommand {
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
