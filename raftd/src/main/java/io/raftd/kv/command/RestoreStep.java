package io.raftd.kv.command;

import io.raftd.accounts.Accounts;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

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
 * <p>An <i>import</i> is a restore whose keys keep the revisions of another store. It replaces the
 * leases too, and only ever replaces keys that no client has written.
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

    /** The highest revision that a client may set. It leaves space for all later writes. */
    long MAX_REVISION = 1L << 62;

    /** The most leases in one batch. */
    int BATCH_LEASES = 4096;

    static void checkRevision(long revision) {
        if (revision < 0 || revision > MAX_REVISION) {
            throw new IllegalArgumentException("the revision " + revision
                    + " is outside the valid range 0 to " + MAX_REVISION);
        }
    }

    /** Returns the id of the restore, which the client chooses at random. */
    UUID id();

    /**
     * Starts a restore and announces its contents. It replaces any restore in progress.
     *
     * @param items the number of items
     * @param bytes the sum of their {@link Pair#bytes}
     * @param digest the sum of their hashes, as computed by {@link io.raftd.kv.apply.RestoreTotals}
     * @param revision that of the other store, or 0 unless this is an import
     */
    record Begin(UUID id, long items, long bytes, long digest, long revision)
            implements RestoreStep {
        public Begin(UUID id, long items, long bytes, long digest) {
            this(id, items, bytes, digest, 0);
        }

        public boolean isImport() {
            return revision > 0;
        }

        public Begin {
            checkRevision(revision);
            if (items < 0 || bytes < 0) {
                throw new IllegalArgumentException(
                        "the totals of a restore must not be negative, but are " + items
                                + " items and " + bytes + " bytes");
            }
        }
    }

    /**
     * Stages some items. Keys must ascend, both within a batch and across batches.
     *
     * @param number the batch's sequence number, from 0. The latest batch may be repeated.
     * @param leases those of an import, each no later than its first key
     */
    record Batch(UUID id, long number, List<Pair> pairs, List<Lease> leases)
            implements RestoreStep {
        public Batch(UUID id, long number, List<Pair> pairs) {
            this(id, number, pairs, List.of());
        }

        public boolean isImport() {
            return !leases.isEmpty() || pairs.getFirst().origin() != null;
        }

        public Batch {
            pairs = List.copyOf(pairs);
            long bytes = pairs.stream().mapToLong(Pair::bytes).sum();
            long origins = pairs.stream().filter(pair -> pair.origin() != null).count();
            if (origins < pairs.size() && (origins > 0 || !leases.isEmpty())) {
                throw new IllegalArgumentException("an imported key is missing its revisions");
            }
            if (number < 0
                    || pairs.isEmpty() && leases.isEmpty()
                    || pairs.size() > 1 && bytes > BATCH_BYTES
                    || leases.size() > BATCH_LEASES) {
                throw new IllegalArgumentException("restore batch " + number + " (" + pairs.size()
                        + " items, " + bytes
                        + " bytes) is empty, is too large, or has a negative number");
            }
        }
    }

    /**
     * Replaces the current items with the staged items, except for keys that have a lease. The
     * staged items must match the totals in {@link Begin}. The commit counts as a single write that
     * creates every restored key.
     *
     * @param accounts the users and roles that an import brings, or null to keep the present ones
     */
    record Commit(UUID id, @Nullable Accounts accounts) implements RestoreStep {
        public Commit(UUID id) {
            this(id, null);
        }
    }

    /** Discards the staged items. */
    record Abort(UUID id) implements RestoreStep {}

    /** A lease of an import. It starts with its full time at the commit. */
    record Lease(long id, long ttlMs) {
        public Lease {
            MvccCommand.checkTtl(ttlMs);
            if (id == 0) {
                throw new IllegalArgumentException("a lease id must not be 0");
            }
        }
    }

    /** What an imported key was in the other store. {@code lease} is 0 if it has none. */
    record Origin(long createRevision, long modRevision, long version, long lease) {
        public Origin {
            if (createRevision < 1 || modRevision < createRevision || version < 1) {
                throw new IllegalArgumentException(
                        "invalid key metadata: create revision " + createRevision + ", version "
                                + version + ", mod revision " + modRevision);
            }
        }
    }

    /** A key and its value. The arrays must not be modified. */
    record Pair(byte[] key, byte[] value, @Nullable Origin origin) {
        public Pair(byte[] key, byte[] value) {
            this(key, value, null);
        }
        /** The approximate heap size of an item without its key and value, in bytes. */
        public static final int OVERHEAD = 128;

        public Pair {
            Command.checkKey(key);
            if (key.length + value.length > CommandCodec.MAX_PAIR_BYTES) {
                throw new IllegalArgumentException("the key and value are too large: "
                        + ((long) key.length + value.length) + " bytes; the limit is "
                        + CommandCodec.MAX_PAIR_BYTES);
            }
        }

        /** Returns the estimated heap size: the key, the value and {@value #OVERHEAD} bytes. */
        public long bytes() {
            return bytes(key, value);
        }

        /** Returns the estimated heap size of an item with this key and value. */
        public static long bytes(byte[] key, byte[] value) {
            return bytes(key, value.length);
        }

        public static long bytes(byte[] key, int valueLength) {
            return (long) key.length + valueLength + OVERHEAD;
        }
    }
}
