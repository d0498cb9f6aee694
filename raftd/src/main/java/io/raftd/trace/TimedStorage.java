package io.raftd.trace;

import io.raftd.node.port.Storage;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Write;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Wraps a {@link Storage}, and times each write of log entries on the disk thread. */
record TimedStorage(Storage storage, LongSupplier clock, LocalTimes times) implements Storage {
    @Override
    public void persist(List<Write> writes) {
        long start = clock.getAsLong();
        storage.persist(writes);
        long first = Long.MAX_VALUE;
        long last = 0;
        for (int i = 0; i < writes.size(); i++) {
            List<Entry> entries = writes.get(i).entries();
            if (!entries.isEmpty()) {
                first = Math.min(first, entries.getFirst().index());
                last = entries.getLast().index();
            }
        }
        if (last > 0) {
            times.fsynced(first, last, start, clock.getAsLong());
        }
    }

    @Override
    public void form(UUID cluster, @Nullable Entry genesis) {
        storage.form(cluster, genesis);
    }

    @Override
    public void committed(Entry entry) {
        storage.committed(entry);
    }

    @Override
    public void compact(long firstIndex) {
        storage.compact(firstIndex);
    }

    @Override
    public void retire() {
        storage.retire();
    }

    @Override
    public List<Entry> read(long from, int maxBytes) {
        return storage.read(from, maxBytes);
    }

    @Override
    public void idle() {
        storage.idle();
    }

    @Override
    public void probe() {
        storage.probe();
    }
}
