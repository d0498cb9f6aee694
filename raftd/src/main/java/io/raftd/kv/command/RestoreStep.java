package io.raftd.kv.command;

import java.util.List;
import java.util.UUID;

/**
 * One command of a restore. A restore replaces the items (keys and values) in the store with the
 * items of a snapshot. Only the keys that have a lease are kept. A restore consists of a
 * {@link Begin}, any number of {@link Batch}es and a {@link Commit}.
 *
 * <p>The items of a batch are staged: clients cannot see them until the commit. A restore has no
 * effect if it is aborted, or if it is idle for
 * {@link io.raftd.kv.apply.StagedRestore#LIFETIME_MS}. Idle time is measured by the timestamps of
 * log entries.
 *
 * <p>The constructors throw IllegalArgumentException for arguments that are out of bounds.
 */
public sealed interface RestoreStep extends Command {
    /**
     * The maximum size of a restore, as a sum of {@link Pair#bytes}. The limit is not configurable,
     * because all replicas must agree on it. A restore within the limit may still be too large for
     * a node's heap.
     */
    long MAX_BYTES = 16L << 30;

    /**
     * The maximum size of a batch. The limit keeps batches quick to apply. A batch with only one
     * pair may be larger.
     */
    int BATCH_BYTES = 256 << 10;

    /** Returns the id of the restore, which the client chooses at random. */
    UUID id();

    /**
     * Starts a restore and announces its contents. It replaces any restore in progress.
     *
     * @param items the number of items
     * @param bytes the sum of their {@link Pair#bytes}
     * @param digest the sum of their hashes, as computed by {@link io.raftd.kv.apply.RestoreTotals}
     */
    record Begin(UUID id, long items, long bytes, long digest) implements RestoreStep {
        public Begin {
            if (items < 0 || bytes < 0) {
                throw new IllegalArgumentException(
                        "the totals of a restore must not be negative, but are " + items
                                + " items and " + bytes + " bytes");
            }
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.begin(this);
        }
    }

    /**
     * Stages some items. Keys must ascend, both within a batch and across batches.
     *
     * @param number the batch's sequence number, from 0. The latest batch may be repeated.
     */
    record Batch(UUID id, long number, List<Pair> pairs) implements RestoreStep {
        public Batch {
            pairs = List.copyOf(pairs);
            long bytes = pairs.stream().mapToLong(Pair::bytes).sum();
            if (number < 0 || pairs.isEmpty() || pairs.size() > 1 && bytes > BATCH_BYTES) {
                throw new IllegalArgumentException("restore batch " + number + " (" + pairs.size()
                        + " items, " + bytes
                        + " bytes) is empty, is too large, or has a negative number");
            }
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.batch(this);
        }
    }

    /**
     * Replaces the current items with the staged items, except for keys that have a lease. The
     * staged items must match the totals in {@link Begin}. The commit counts as a single write that
     * creates every restored key.
     */
    record Commit(UUID id) implements RestoreStep {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.commit(this);
        }
    }

    /** Discards the staged items. */
    record Abort(UUID id) implements RestoreStep {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.abort(this);
        }
    }

    /** A key and its value. The arrays must not be modified. */
    record Pair(byte[] key, byte[] value) {
        /** The approximate heap size of an item without its key and value, in bytes. */
        public static final int OVERHEAD = 128;

        public Pair {
            Command.checkKey(key);
            if (key.length + value.length > CommandCodec.MAX_PAIR_BYTES) {
                throw new IllegalArgumentException("the key and value have "
                        + ((long) key.length + value.length) + " bytes together; the limit is "
                        + CommandCodec.MAX_PAIR_BYTES);
            }
        }

        /** Returns the estimated heap size: the key, the value and {@value #OVERHEAD} bytes. */
        public long bytes() {
            return bytes(key, value);
        }

        /** Returns the estimated heap size of an item with this key and value. */
        public static long bytes(byte[] key, byte[] value) {
            return (long) key.length + value.length + OVERHEAD;
        }
    }
}
