package io.raftd.kv.history;

import io.raftd.node.port.HistoryFiles;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Stores the encoded history of changes to keys in the heap instead of in files. It is used by
 * programs that replay a node's Raft log and must not write to that node's disk.
 */
final class HeapFiles implements HistoryFiles, HistoryFiles.Input {
    private static final long ALLOWANCE = 64 << 20;

    private final NavigableMap<Long, byte[]> writes = new ConcurrentSkipListMap<>();

    private final boolean keeping;

    /**
     * Creates an instance without any bytes. If {@code keeping} is false, the instance discards
     * whatever is written to it, which suits a history that nobody reads.
     */
    HeapFiles(boolean keeping) {
        this.keeping = keeping;
    }

    boolean isKeeping() {
        return keeping;
    }

    @Override
    public void write(long position, ByteBuffer bytes) {
        if (!keeping) {
            return;
        }
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        writes.put(position, copy);
    }

    @Override
    public void deleteBefore(long position) {
        writes.headMap(Objects.requireNonNullElse(writes.floorKey(position), 0L))
                .clear();
    }

    /**
     * Does nothing. With real files, this call fsyncs the history and records where it ends at a
     * snapshot, so that a restart can recover it. Bytes in the heap do not survive a restart.
     */
    @Override
    public void mark(long index, long end) {}

    /**
     * Does nothing. With real files, this call stores a summary of the history, which spares a
     * restart a scan of the files. Bytes in the heap do not survive a restart.
     */
    @Override
    public void writeIndex(long snapshot, Content index) {}

    @Override
    public InputStream readIndex(long snapshot) {
        return InputStream.nullInputStream();
    }

    @Override
    public Extent rewind(long index) {
        writes.clear();
        return Extent.NONE;
    }

    @Override
    public Share share() {
        return new Share(ALLOWANCE, Long.MAX_VALUE);
    }

    @Override
    public HistoryFiles.Input open() {
        return this;
    }

    @Override
    public void read(long position, ByteBuffer into) {
        for (long at = position; into.hasRemaining(); ) {
            Map.Entry<Long, byte[]> write = writes.floorEntry(at);
            if (write == null || at >= write.getKey() + write.getValue().length) {
                return;
            }
            int offset = (int) (at - write.getKey());
            int length = Math.min(into.remaining(), write.getValue().length - offset);
            into.put(write.getValue(), offset, length);
            at += length;
        }
    }

    @Override
    public void close() {}
}
