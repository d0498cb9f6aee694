package io.raftd.kv.history;

import io.raftd.node.port.HistoryFiles;

import java.util.function.Consumer;

/**
 * The files and the memory in which a store keeps its history.
 *
 * @param bufferBytes how much heap the newest changes may take. The cache of changes that were read
 *     back from the files may take the same amount.
 * @param warnings receives a message when the files cannot be read or written. Any thread may call
 *     it.
 */
public record HistorySpace(HistoryFiles files, long bufferBytes, Consumer<String> warnings) {
    /** Returns a space for a store without a data directory. */
    public static HistorySpace inHeap() {
        return new HistorySpace(new HeapFiles(true), 4 << 20, _ -> {});
    }

    /** Returns a space for a store whose history nobody reads. */
    public static HistorySpace none() {
        return new HistorySpace(new HeapFiles(false), 256 << 10, _ -> {});
    }

    /**
     * Returns the space for the store that a snapshot is loaded into. That store takes over the
     * files, unless they are {@link #inHeap}.
     */
    HistorySpace forNextStore() {
        return files instanceof HeapFiles heap && heap.isKeeping() ? inHeap() : this;
    }

    long chunkBytes() {
        return bufferBytes / 16;
    }

    /**
     * Returns how many bytes a back-reference may span. That many bytes of dropped changes must
     * stay on disk, so the distance is at most a sixteenth of the allowance.
     */
    long referenceDistance(long allowance) {
        return Math.min(
                ChangeFormat.MAX_REFERENCE_DISTANCE, Math.min(8 * bufferBytes, allowance / 16));
    }

    /** Returns the size up to which a start scans the files, and needs no {@link HistoryIndex}. */
    long shortBytes() {
        return 16 * bufferBytes;
    }

    /**
     * Returns how many {@link Chunk}s fit into the spare heap, which limits the history's length.
     */
    long maxChunks(long spareBytes) {
        return Math.max(2 * bufferBytes, spareBytes / 2) / Chunk.BYTES;
    }
}
