package io.raftd.kv.apply;

import static java.util.Objects.requireNonNull;

import io.raftd.kv.command.CommandResult.NotRestored;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.RestoreStep.Batch;
import io.raftd.kv.command.RestoreStep.Begin;
import io.raftd.kv.command.RestoreStep.Pair;
import io.raftd.kv.mvcc.KeyTable;
import io.raftd.kv.mvcc.LeaseTable;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.StateHash;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the items of a restore in progress. In a restore, a client uploads a new set of items
 * (keys and values) in batches. The uploaded items are staged here, where clients cannot see them.
 * When the restore is committed, they replace the store's items.
 */
public final class StagedRestore {
    /**
     * How long a restore may wait for its next batch, in cluster time (the timestamps of log
     * entries). The value is not configurable, because all replicas must agree on it.
     */
    public static final long LIFETIME_MS = 600_000;

    /** The hash seed: "staging" in ASCII. */
    private static final long STAGING_TAG = 0x73746167696e67L;

    private final Begin begin;
    private final KeyTable table;
    private final LeaseTable leases;
    private Mark mark;

    /**
     * The progress of a restore.
     *
     * @param next the number of the next expected batch
     * @param bytes the sum of {@link Pair#bytes} of the staged items
     * @param digest the sum of their hashes
     * @param lastKey the greatest staged key, or empty if there is none
     * @param expiresMs the cluster time at which the restore expires
     */
    public record Mark(long next, long bytes, long digest, byte[] lastKey, long expiresMs) {}

    /** Starts a restore with no items staged. */
    public StagedRestore(Begin begin, long nowMs) {
        this(
                begin,
                new KeyTable(),
                new LeaseTable(0, 0),
                new Mark(0, 0, 0, new byte[0], nowMs + LIFETIME_MS));
    }

    public StagedRestore(Begin begin, KeyTable table, LeaseTable leases, Mark mark) {
        this.leases = leases;
        this.begin = begin;
        this.table = table;
        this.mark = mark;
    }

    /** Returns a read-only copy in O(1), whose tree must be unpinned. */
    public StagedRestore pin() {
        return new StagedRestore(begin, table.pin(), leases.fork(), mark);
    }

    public Begin begin() {
        return begin;
    }

    public KeyTable table() {
        return table;
    }

    /** Returns the leases of an import. */
    public LeaseTable leases() {
        return leases;
    }

    public Mark mark() {
        return mark;
    }

    /** Returns whether the batch is a repeat of the last one staged. */
    boolean has(Batch batch) {
        return batch.number() == mark.next - 1;
    }

    /** Returns the reason to reject the batch, or null if it can be staged. */
    @Nullable
    NotRestored rejection(Batch batch) {
        if (batch.number() != mark.next) {
            return NotRestored.OUT_OF_SEQUENCE;
        }
        byte[] last = mark.lastKey;
        long bytes = mark.bytes + (long) batch.leases().size() * LeaseTable.LEASE_BYTES;
        for (Pair pair : batch.pairs()) {
            if (Arrays.compareUnsigned(last, pair.key()) >= 0) {
                return NotRestored.OUT_OF_ORDER;
            }
            last = pair.key();
            long lease = pair.origin() == null ? 0 : pair.origin().lease();
            bytes += RestoreTotals.bytes(pair.key(), pair.value().length, lease);
        }
        if (batch.isImport() != begin.isImport() || begin.isImport() && !fitsImport(batch)) {
            return NotRestored.INCOMPLETE;
        }
        return bytes > begin.bytes() || table.size() + batch.pairs().size() > begin.items()
                ? NotRestored.TOO_LARGE
                : null;
    }

    /** Returns whether no lease comes twice, and no key is too new or lacks its lease. */
    private boolean fitsImport(Batch batch) {
        Set<Long> added = new HashSet<>();
        for (RestoreStep.Lease lease : batch.leases()) {
            if (leases.get(lease.id()) != null || !added.add(lease.id())) {
                return false;
            }
        }
        return batch.pairs().stream()
                .map(pair -> requireNonNull(pair.origin()))
                .allMatch(key -> key.modRevision() <= begin.revision()
                        && (key.lease() == 0
                                || added.contains(key.lease())
                                || leases.get(key.lease()) != null));
    }

    /**
     * Stages a batch and extends the expiry time. {@link #rejection} must have returned null for
     * the batch.
     */
    void add(Batch batch, long nowMs) {
        byte[] last = mark.lastKey;
        RestoreTotals added = new RestoreTotals();
        for (RestoreStep.Lease lease : batch.leases()) {
            leases.add(RestoreTotals.granted(lease));
            added.add(lease);
        }
        for (Pair pair : batch.pairs()) {
            Cell cell = RestoreTotals.cell(pair);
            table.put(pair.key(), cell);
            leases.move(pair.key(), 0, cell.lease());
            added.add(pair.key(), cell);
            last = pair.key();
        }
        mark = new Mark(
                mark.next + 1,
                mark.bytes + added.bytes(),
                mark.digest + added.digest(),
                last,
                nowMs + LIFETIME_MS);
    }

    /**
     * Returns whether the staged items match the count, size and digest announced in {@link Begin}.
     */
    boolean isComplete() {
        return table.size() == begin.items()
                && mark.bytes == begin.bytes()
                && mark.digest == begin.digest();
    }

    public long hash() {
        return hash(begin, mark);
    }

    /** Returns a hash of all state that can affect the outcome of the restore. */
    public static long hash(Begin begin, Mark mark) {
        return new StateHash(STAGING_TAG + begin.revision())
                .add(begin.id().getMostSignificantBits())
                .add(begin.id().getLeastSignificantBits())
                .add(begin.items())
                .add(begin.bytes())
                .add(begin.digest())
                .add(mark.next)
                .add(mark.digest)
                .add(mark.expiresMs)
                .end();
    }
}
