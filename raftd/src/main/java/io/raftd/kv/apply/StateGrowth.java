package io.raftd.kv.apply;

import io.raftd.kv.command.AccountChange;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.Command.CompareAndSet;
import io.raftd.kv.command.Command.Delete;
import io.raftd.kv.command.Command.Increment;
import io.raftd.kv.command.Command.Put;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.RestoreStep.Pair;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.mvcc.KeySpace;
import io.raftd.kv.mvcc.LeaseTable;
import io.raftd.kv.tree.PackedCell;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Estimates how many bytes a successful command would add to the heap size of the store's items.
 * The result is negative if the command frees memory. The leader uses the estimate to enforce the
 * size limit of the state.
 *
 * <p>The estimate includes leases, which are timers that delete keys. A key that has a lease also
 * needs memory for its <i>link</i> to that lease. A put with a time to live (TTL) creates an
 * <i>implicit</i> lease, which is removed when it has no keys left.
 */
public record StateGrowth(KeySpace keys) {
    /** The growth of a command that adds no data, and may run even if the state is full. */
    private static final long FREES = -1;

    public long of(Command command) {
        return switch (command) {
            case Put(byte[] key, byte[] value) -> Pair.bytes(key, value) - bytes(key);
            case CompareAndSet c -> Pair.bytes(c.key(), c.value()) - bytes(c.key());
            case Delete(byte[] key) -> -bytes(key);
            // Digits that are added to an existing value are ignored.
            case Increment c -> bytes(c.key()) > 0 ? 0 : Pair.bytes(c.key(), new byte[1]);
            case Transaction transaction -> transaction(transaction);
            case MvccCommand.Fenced fenced -> of(fenced.command());
            case MvccCommand.Confined confined -> of(confined.command());
            case MvccCommand.Grant grant -> (long) LeaseTable.LEASE_BYTES + grant.owner().length;
            case MvccCommand.Renew _,
                    MvccCommand.Revoke _,
                    MvccCommand.Expire _,
                    MvccCommand.Advance _,
                    MvccCommand.Compact _,
                    MvccCommand.LimitHistory _,
                    MvccCommand.TrimHistory _ -> FREES;
            // The accounts have a limit of their own, and a full store must still revoke a right.
            case AccountChange _ -> FREES;
            // The items of a restore in progress have a separate memory limit.
            case RestoreStep _ -> 0;
        };
    }

    private long transaction(Transaction transaction) {
        long growth = atMost(transaction) + sum(transaction, this::keptLeaseBytes);
        return growth == 0 && sum(transaction, this::deletesAKey) > 0 ? FREES : growth;
    }

    private long deletesAKey(TransactionOp op) {
        return op instanceof TransactionOp.Delete delete
                        && keys.at(0).cursor(delete.keys()).advance()
                ? 1
                : 0;
    }

    private long atMost(TransactionOp op) {
        if (op instanceof Transaction t) {
            return t.comparisons().isEmpty()
                    ? atMost(t.then())
                    : Math.max(atMost(t.then()), atMost(t.otherwise()));
        }
        if (op instanceof TransactionOp.Put put) {
            return leaseBytes(put)
                    - reusedLeaseBytes(put)
                    + (put.value() == null
                            ? 0
                            : Pair.bytes(put.key(), put.value()) - bytes(put.key()));
        }
        return 0;
    }

    private static long leaseBytes(TransactionOp.Put put) {
        long link = (long) LeaseTable.LINK_BYTES + put.key().length;
        return switch (put.expiry()) {
            case NEVER, KEEP -> 0;
            case LEASE -> link;
            case TTL -> link + LeaseTable.LEASE_BYTES;
        };
    }

    /**
     * Returns how much of {@link #leaseBytes} is already in use because the key has a lease. The
     * put's new link takes the place of the old link. If the old lease is implicit and has no other
     * key, the put's new implicit lease also takes the place of the old lease.
     */
    private long reusedLeaseBytes(TransactionOp.Put put) {
        PackedCell old = keys.table().tree().find(put.key());
        if (old == null || old.lease() == 0) {
            return 0;
        }
        boolean addsLease = put.expiry() == TransactionOp.Expiry.TTL
                && !keys.leases().endsWithNextKey(old.lease());
        return leaseBytes(put) - (addsLease ? LeaseTable.LEASE_BYTES : 0);
    }

    /**
     * Returns the size of a lease if the operation links a key to an implicit lease that has only
     * one key. Otherwise returns 0. Another put in the transaction may unlink that one key from the
     * lease, and {@link #reusedLeaseBytes} then assumes that the lease is removed. But the newly
     * linked key keeps the lease alive, so the lease must be counted again.
     */
    private long keptLeaseBytes(TransactionOp op) {
        return op instanceof TransactionOp.Put put
                        && put.expiry() == TransactionOp.Expiry.LEASE
                        && keys.leases().endsWithNextKey(put.operand())
                ? LeaseTable.LEASE_BYTES
                : 0;
    }

    /**
     * Returns an upper bound for the bytes that the puts of a transaction need in addition to their
     * keys and values.
     */
    public static long overhead(Command command) {
        if (command instanceof MvccCommand.Fenced fenced) {
            return overhead(fenced.command());
        }
        if (command instanceof MvccCommand.Confined confined) {
            return overhead(confined.command());
        }
        return command instanceof Transaction transaction
                ? sum(
                        transaction,
                        op -> op instanceof TransactionOp.Put put
                                ? Pair.OVERHEAD + leaseBytes(put)
                                : 0)
                : 0;
    }

    /**
     * Returns the sum of {@code measure} for all operations in both branches, including nested
     * transactions.
     */
    private static long sum(Transaction transaction, ToLongFunction<TransactionOp> measure) {
        long sum = 0;
        for (List<TransactionOp> branch : List.of(transaction.then(), transaction.otherwise())) {
            for (TransactionOp op : branch) {
                sum += op instanceof Transaction nested
                        ? sum(nested, measure)
                        : measure.applyAsLong(op);
            }
        }
        return sum;
    }

    private long atMost(List<TransactionOp> branch) {
        return branch.stream().mapToLong(this::atMost).sum();
    }

    private long bytes(byte[] key) {
        PackedCell cell = keys.table().tree().find(key);
        return cell == null ? 0 : (long) Pair.OVERHEAD + key.length + cell.valueLength();
    }
}
