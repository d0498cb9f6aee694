package io.raftd.trace;

import io.raftd.node.port.DiskPlan;
import io.raftd.node.port.FileCheck;
import io.raftd.node.port.RecoveredState;
import io.raftd.node.port.Storage;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.LogTail;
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
                first = Math.min(first, entries.get(0).index());
                last = entries.get(entries.size() - 1).index();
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
    public RecoveredState rebuild() {
        return storage.rebuild();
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
    public long verify(long from) {
        return storage.verify(from);
    }

    @Override
    public void idle() {
        storage.idle();
    }

    @Override
    public FileCheck checkFiles() {
        return storage.checkFiles();
    }

    @Override
    public long rewrite(LogTail tail, long neededFrom) {
        return storage.rewrite(tail, neededFrom);
    }

    @Override
    public StorageFailure abandonLog(Configuration configuration, String loss) {
        return storage.abandonLog(configuration, loss);
    }

    @Override
    public void probe() {
        storage.probe();
    }

    @Override
    public boolean isFull() {
        return storage.isFull();
    }

    @Override
    public boolean reserve(long pending, long more) {
        return storage.reserve(pending, more);
    }

    @Override
    public long preallocatedBytes() {
        return storage.preallocatedBytes();
    }

    @Override
    public long indexBefore(long index, long bytes) {
        return storage.indexBefore(index, bytes);
    }

    @Override
    public long cutFor(long bytes) {
        return storage.cutFor(bytes);
    }

    @Override
    public long indexAfterOldest(long bytes) {
        return storage.indexAfterOldest(bytes);
    }

    @Override
    public DiskPlan plan(long snapshotBytes) {
        return storage.plan(snapshotBytes);
    }

    @Override
    public void close() {
        storage.close();
    }
}
