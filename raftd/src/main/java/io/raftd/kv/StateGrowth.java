package io.raftd.kv;

import io.raftd.kv.Command.CompareAndSet;
import io.raftd.kv.Command.Delete;
import io.raftd.kv.Command.Increment;
import io.raftd.kv.Command.Put;
import io.raftd.kv.Items.Cell;
import io.raftd.kv.RestoreStep.Pair;

/**
 * By how many bytes a command makes the items larger if it finds what it expects. Negative:
 * smaller.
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

    /** A key that is there may get some more digits, which do not count. */
    @Override
    public Long increment(Increment c) {
        return bytes(c.key()) > 0 ? 0 : Pair.bytes(c.key(), new byte[1]);
    }

    /** What is staged is no item yet, and has room of its own. */
    @Override
    public Long restore(RestoreStep step) {
        return 0L;
    }

    private long bytes(byte[] key) {
        Cell cell = items.cells().get(key);
        return cell == null ? 0 : Pair.bytes(key, cell.value());
    }
}
