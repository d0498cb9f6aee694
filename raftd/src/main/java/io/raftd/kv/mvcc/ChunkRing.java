package io.raftd.kv.mvcc;

import static java.util.Objects.requireNonNull;

import io.raftd.kv.tree.Generations;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The memory of the {@link History}: a copy-on-write queue of chunks, addressed by the position of
 * a change. Chunks join at the end and leave at the start.
 */
final class ChunkRing {
    private static final int MAX_SPARE_CHUNKS = 4;

    private final Generations generations;

    /** Set if this ring is a read-only copy made by {@link #pin}. */
    private final Generations.@Nullable Pin pin;

    private final List<HistoryChunk> spare = new ArrayList<>();

    /** Its length is a power of two. */
    private @Nullable HistoryChunk[] ring = new HistoryChunk[1];

    private long ringGeneration;

    ChunkRing() {
        this(new Generations(), null);
    }

    private ChunkRing(Generations generations, Generations.@Nullable Pin pin) {
        this.generations = generations;
        this.pin = pin;
    }

    /** Returns an independent copy, which another thread may use. */
    ChunkRing fork() {
        return share(new ChunkRing(generations.fork(), null));
    }

    /** Returns a read-only copy, which must be closed with {@link #unpin}. */
    ChunkRing pin() {
        return share(new ChunkRing(generations, pin == null ? generations.pin() : pin.duplicate()));
    }

    private ChunkRing share(ChunkRing copy) {
        copy.ring = ring;
        copy.ringGeneration = ringGeneration;
        return copy;
    }

    void unpin() {
        requireNonNull(pin).close();
    }

    /** Returns the chunk of a change, for reading only. */
    HistoryChunk at(long position) {
        return requireNonNull(ring[slot(position, ring.length)]);
    }

    HistoryChunk writable(long position) {
        HistoryChunk chunk = at(position);
        if (generations.isShared(chunk.generation)) {
            chunk = new HistoryChunk(generations.current(), chunk);
            set(position, chunk);
        }
        return chunk;
    }

    /** Adds the chunk that starts at {@code end}. The first change in use is at {@code start}. */
    void add(long start, long end) {
        if (ring[slot(end, ring.length)] != null) {
            @Nullable HistoryChunk[] larger = new HistoryChunk[2 * ring.length];
            for (long p = end - 1; p >= start; p -= HistoryChunk.CHANGES) {
                larger[slot(p, larger.length)] = at(p);
            }
            ring = larger;
        }
        // A spare chunk is in no copy, but it looks shared while a later copy is open.
        spare.removeIf(chunk -> generations.isShared(chunk.generation));
        set(
                end,
                spare.isEmpty()
                        ? new HistoryChunk(
                                generations.current(), start < end ? at(end - 1).usedBytes() : 0)
                        : spare.remove(spare.size() - 1));
    }

    /** Removes the first chunk, whose large values must have been released. */
    void remove(long position) {
        if (spare.size() < MAX_SPARE_CHUNKS && !generations.isShared(at(position).generation)) {
            spare.add(at(position));
        }
        set(position, null);
    }

    private void set(long position, @Nullable HistoryChunk chunk) {
        if (generations.isShared(ringGeneration)) {
            ring = ring.clone();
            ringGeneration = generations.current();
        }
        ring[slot(position, ring.length)] = chunk;
    }

    private static int slot(long position, int length) {
        return (int) (position / HistoryChunk.CHANGES) & (length - 1);
    }
}
