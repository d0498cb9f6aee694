package io.raftd.kv;

import io.raftd.kv.Command.CompareAndSet;
import io.raftd.kv.Command.Delete;
import io.raftd.kv.Command.Increment;
import io.raftd.kv.Command.Put;
import io.raftd.kv.Items.Cell;
import io.raftd.kv.RestoreStep.Pair;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Estimates how many bytes a successful command would add to the heap size of the store's items.
 * The result is negative if the command frees memory.
 */
record StateGrowth(Items items) implements Command.Handler<Long> {
    @Override
    public Long put(Put c) {
        return Pair.bytes(c.key(), c.value()) - bytes(c.key());
    }

    @Override
    public Long delete(Delete c) {
        return -bytes(c.key());
    }

    @Override
    public Long compareAndSet(CompareAndSet c) {
        return Pair.bytes(c.key(), c.value()) - bytes(c.key());
    }

    /**
     * Reports growth only if the increment creates the key. Digits added to an existing value are
     * ignored.
     */
    @Override
    public Long increment(Increment c) {
        return bytes(c.key()) > 0 ? 0 : Pair.bytes(c.key(), new byte[1]);
    }

    /** Returns 0, because the items of a restore in progress have a separate memory limit. */
    @Override
    public Long restore(RestoreStep step) {
        return 0L;
    }

    /**
     * Commands that add nothing count as freeing memory, so that leases are renewed and expire even
     * if the state is full.
     */
    @Override
    public Long coordinate(CoordinationCommand command) {
        if (command instanceof Transaction transaction) {
            long growth = atMost(transaction) + sum(transaction, this::keptLeaseBytes);
            boolean deletes =
                    sum(transaction, op -> op instanceof TransactionOp.Delete ? 1 : 0) > 0;
            return growth == 0 && deletes ? -1 : growth;
        }
        if (command instanceof CoordinationCommand.Fenced fenced) {
            return fenced.command().accept(this);
        }
        return command instanceof CoordinationCommand.Grant ? LeaseTable.LEASE_BYTES : -1L;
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

    /** A put replaces the key's link. It also replaces a lease that exists only for this key. */
    private long reusedLeaseBytes(TransactionOp.Put put) {
        Cell old = items.cells().get(put.key());
        if (old == null || old.lease() == 0) {
            return 0;
        }
        boolean addsLease = put.expiry() == TransactionOp.Expiry.TTL
                && !items.leases().endsWithNextKey(old.lease());
        return leaseBytes(put) - (addsLease ? LeaseTable.LEASE_BYTES : 0);
    }

    /** A key that joins such a lease may keep it alive, although another put has replaced it. */
    private long keptLeaseBytes(TransactionOp op) {
        return op instanceof TransactionOp.Put put
                        && put.expiry() == TransactionOp.Expiry.LEASE
                        && items.leases().endsWithNextKey(put.operand())
                ? LeaseTable.LEASE_BYTES
                : 0;
    }

    /** Returns the most that the puts of a transaction add besides their keys and values. */
    static long overhead(Command command) {
        if (command instanceof CoordinationCommand.Fenced fenced) {
            return overhead(fenced.command());
        }
        return command instanceof Transaction transaction
                ? sum(
                        transaction,
                        op -> op instanceof TransactionOp.Put put
                                ? Pair.OVERHEAD + leaseBytes(put)
                                : 0)
                : 0;
    }

    /** Adds up a measure over the operations of all branches. */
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
        Cell cell = items.cells().get(key);
        return cell == null ? 0 : Pair.bytes(key, cell.value());
    }
}
