package io.raftd.kv.history;

import io.raftd.node.port.HistoryFiles;

import java.util.function.Consumer;

/**
 * The files and the memory in which a store keeps its history of changes.
 *
 * @param bufferBytes how much heap the newest changes may take. The cache of changes that were read
 *     back from the files may take the same amount.
 * @param warnings receives a message whenever the files fail. Any thread may call it.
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
     * Returns the space for the store that replaces this one when a snapshot is loaded. Files on
     * disk are handed over to the new store. If the history is kept only in the heap, the new store
     * gets an empty space of its own.
     */
    HistorySpace forNextStore() {
        return files instanceof HeapFiles heap && heap.isKeeping() ? inHeap() : this;
    }

    long chunkBytes() {
        return bufferBytes / 16;
    }

    /**
     * A new change may leave out its old value and refer to the key's previous change for it, but
     * only if that change is near. This method returns the greatest allowed distance in bytes. Up
     * to this many bytes of expired changes must stay on disk, because newer changes refer to them.
     * So the distance is at most a sixteenth of {@code allowance}, the history's share of the disk.
     */
    long borrowingDistance(long allowance) {
        return Math.min(
                ChangeFormat.MAX_BORROWING_DISTANCE, Math.min(8 * bufferBytes, allowance / 16));
    }

    /**
     * Returns the size in bytes up to which a starting node simply scans the history's files. For a
     * longer history, each snapshot stores a {@link HistoryIndex} that replaces the scan.
     */
    long shortBytes() {
        return 16 * bufferBytes;
    }

    /**
     * Returns how many {@link Chunk} objects the history may keep in the heap, if the store has
     * {@code spareBytes} of heap unused. Each describes a run of changes in the files, so their
     * number also limits the history's length.
     */
    long maxChunks(long spareBytes) {
        return Math.max(2 * bufferBytes, spareBytes / 2) / Chunk.BYTES;
    }
}
