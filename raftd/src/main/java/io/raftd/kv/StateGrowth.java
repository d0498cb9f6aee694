package io.raftd.kv;

import io.raftd.kv.Command.CompareAndSet;
import io.raftd.kv.Command.Delete;
import io.raftd.kv.Command.Increment;
import io.raftd.kv.Command.Put;
import io.raftd.kv.Items.Cell;
import io.raftd.kv.RestoreStep.Pair;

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

    private long bytes(byte[] key) {
        Cell cell = items.cells().get(key);
        return cell == null ? 0 : Pair.bytes(key, cell.value());
    }
}
