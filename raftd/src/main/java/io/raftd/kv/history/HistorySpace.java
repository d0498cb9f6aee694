package io.raftd.kv.history;

import io.raftd.node.port.HistoryFiles;

import java.util.function.Consumer;

/**
 * Where a history lives.
 *
 * @param bufferBytes the heap for the newest changes. Those read from the files get as much again.
 * @param warnings is told when the files fail. Any thread may call it.
 */
public record HistorySpace(HistoryFiles files, long bufferBytes, Consumer<String> warnings) {
    /** Returns a space for a store without a data directory. */
    public static HistorySpace inHeap() {
        return new HistorySpace(new HeapFiles(true), 4 << 20, unused -> {});
    }

    /** Returns a space for a store whose history nobody reads. */
    public static HistorySpace none() {
        return new HistorySpace(new HeapFiles(false), 256 << 10, unused -> {});
    }

    /**
     * Returns the space for a store that is loaded from a snapshot. Two stores never share a heap
     * space.
     */
    HistorySpace forNextStore() {
        return files instanceof HeapFiles heap && heap.isKeeping() ? inHeap() : this;
    }

    long chunkBytes() {
        return bufferBytes / 16;
    }

    /**
     * Returns how far back a change may borrow its old value. The files keep up to that much more
     * than their readers are offered, so it is a small part of the history's share of the disk.
     */
    long borrowingDistance(long allowance) {
        return Math.min(
                ChangeFormat.MAX_BORROWING_DISTANCE, Math.min(8 * bufferBytes, allowance / 16));
    }

    /** Returns the size up to which a start reads a history, which then needs no index. */
    long shortBytes() {
        return 16 * bufferBytes;
    }

    /** Returns how many chunks the heap can describe, if it has that much to spare. */
    long maxChunks(long spareBytes) {
        return Math.max(2 * bufferBytes, spareBytes / 2) / Chunk.BYTES;
    }
}
