package io.raftd.kv;

import io.raftd.kv.Command.CompareAndSet;
import io.raftd.kv.Command.Delete;
import io.raftd.kv.Command.Increment;
import io.raftd.kv.Command.Put;
import io.raftd.kv.Items.Cell;
import io.raftd.kv.RestoreStep.Pair;
import java.util.List;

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
            return atMost(transaction);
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
            long link = (long) LeaseTable.LINK_BYTES + put.key().length;
            long lease = switch (put.expiry()) {
                case NEVER, KEEP -> 0;
                case LEASE -> link;
                case TTL -> link + LeaseTable.LEASE_BYTES;
            };
            Cell old = items.cells().get(put.key());
            return (old != null && old.lease() != 0 ? 0 : lease)
                    + (put.value() == null
                            ? 0
                            : Pair.bytes(put.key(), put.value()) - bytes(put.key()));
        }
        return op instanceof TransactionOp.Delete ? -1 : 0;
    }

    private long atMost(List<TransactionOp> branch) {
        return branch.stream().mapToLong(this::atMost).sum();
    }

    private long bytes(byte[] key) {
        Cell cell = items.cells().get(key);
        return cell == null ? 0 : Pair.bytes(key, cell.value());
    }
}
