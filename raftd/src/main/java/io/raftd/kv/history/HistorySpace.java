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
     * Returns how far back a change may borrow its old value. Lenders take up to that much extra
     * disk space, so it is a small part of the allowance.
     */
    long borrowingDistance(long allowance) {
        return Math.min(
                ChangeFormat.MAX_BORROWING_DISTANCE, Math.min(8 * bufferBytes, allowance / 16));
    }

    /** Returns the size of the longest history that a start scans. A longer one gets an index. */
    long shortBytes() {
        return 16 * bufferBytes;
    }

    /** Returns how many {@link Chunk} objects fit into the heap, given its spare bytes. */
    long maxChunks(long spareBytes) {
        return Math.max(2 * bufferBytes, spareBytes / 2) / Chunk.BYTES;
    }
}
