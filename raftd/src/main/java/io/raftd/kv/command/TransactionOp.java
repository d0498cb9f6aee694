package io.raftd.kv.command;

import io.raftd.keys.KeyRange;

import org.jspecify.annotations.Nullable;

/**
 * One operation of a {@link Transaction} on the key-value store: a read, a write, a deletion or a
 * nested transaction. The log stores the enum constants below by position, so their order must not
 * change.
 */
public sealed interface TransactionOp
        permits TransactionOp.Range, TransactionOp.Put, TransactionOp.Delete, Transaction {
    /**
     * Reads keys in ascending order.
     *
     * @param revision the past version of the store to read, or 0 for the current state
     * @param limit the maximum number of items, or 0 for no limit
     * @param count whether to count all keys in the range, even if they are not all returned
     */
    record Range(KeyRange keys, long revision, long limit, Detail detail, boolean count)
            implements TransactionOp {
        public Range {
            if (revision < 0 || limit < 0) {
                throw new IllegalArgumentException(
                        "the revision and the limit must not be negative, but are " + revision
                                + " and " + limit);
            }
        }
    }

    /** What a {@link Range} returns: whole items, items without their values, or no items. */
    enum Detail {
        FULL,
        KEYS,
        NONE
    }

    /**
     * Writes a key.
     *
     * @param value the new value, or null to keep the value of an existing key
     * @param operand the lease id if {@code expiry} is LEASE, or the time to live in ms if
     *     {@code expiry} is TTL
     * @param previous whether to return the item that is replaced
     */
    record Put(byte[] key, byte @Nullable [] value, Expiry expiry, long operand, boolean previous)
            implements TransactionOp {
        public Put {
            Command.checkKey(key);
            if (expiry == Expiry.TTL) {
                MvccCommand.checkTtl(operand);
            }
        }
    }

    /**
     * Says when the key of a {@link Put} expires. A key expires through a lease, which is a timer
     * that deletes its keys.
     */
    enum Expiry {
        NEVER,
        /** The key is attached to an existing lease, and expires with that lease. */
        LEASE,
        /** The key is attached to a new lease. That lease is removed once it has no keys left. */
        TTL,
        /** The key keeps its current lease, if it has one. The key must exist. */
        KEEP
    }

    /** Deletes keys. {@code previous} says whether to return the deleted items. */
    record Delete(KeyRange keys, boolean previous) implements TransactionOp {}
}
