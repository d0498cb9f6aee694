package io.raftd.kv.history;

import io.raftd.capacity.work.Wakeup;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads chunks from the files on another thread, and caches the most recently used ones. Following
 * a back-reference costs another read, so the cache fetches old values only for the keys that a
 * reader names.
 */
final class ChunkCache {
    private final ReadQueue reads;
    private final long maxBytes;
    private final Map<Chunk, List<RecordedChange>> cached = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Load, Wakeup> loading = new HashMap<>();
    private long bytes;

    /**
     * A read in progress, which readers of the same data share. It fetches a chunk if {@code keys}
     * is null, and otherwise the missing old values of those keys in a cached chunk.
     */
    private record Load(Chunk chunk, @Nullable KeyRange keys) {}

    ChunkCache(ReadQueue reads, long maxBytes) {
        this.reads = reads;
        this.maxBytes = maxBytes;
    }

    /**
     * Returns the changes of chunk {@code i} with the old values of {@code keys}, which may be null
     * for none. Returns null if the caller must wait for a read. A failed read caches nothing.
     */
    @Nullable
    List<RecordedChange> get(
            List<Chunk> chunks, int i, @Nullable KeyRange keys, WorkBudget budget) {
        Chunk wanted = chunks.get(i);
        List<RecordedChange> changes = cached(wanted, keys);
        if (changes != null) {
            return changes;
        }
        Load load = new Load(wanted, cached.containsKey(wanted) ? keys : null);
        if (!loading.containsKey(load)) {
            start(load.keys == null ? withReadAhead(chunks, i) : List.of(load), keys);
        }
        Wakeup loaded = loading.get(load);
        if (loaded != null) {
            budget.await(loaded);
        }
        return cached(wanted, keys);
    }

    private @Nullable List<RecordedChange> cached(Chunk chunk, @Nullable KeyRange keys) {
        List<RecordedChange> changes = cached.get(chunk);
        return changes == null
                        || keys != null
                                && changes.stream().anyMatch(each -> each.isIncompleteIn(keys))
                ? null
                : changes;
    }

    /**
     * Returns what to load when chunk {@code first} is needed. If its predecessor is cached, which
     * suggests a sequential reader, the following chunks are included, up to half of the cache.
     * That is skipped during another read, or the readers would evict each other's chunks.
     */
    private List<Load> withReadAhead(List<Chunk> chunks, int first) {
        boolean ahead = loading.isEmpty() && first > 0 && cached.containsKey(chunks.get(first - 1));
        int end = first + 1;
        for (long size = chunks.get(first).heapBytes;
                ahead && end < chunks.size() && isAbsent(chunks.get(end));
                end++) {
            size += chunks.get(end).heapBytes;
            if (size > maxBytes / 2) {
                break;
            }
        }
        return chunks.subList(first, end).stream()
                .map(chunk -> new Load(chunk, null))
                .toList();
    }

    private boolean isAbsent(Chunk chunk) {
        return chunk.changes == null && !cached.containsKey(chunk);
    }

    private void start(List<Load> loads, @Nullable KeyRange keys) {
        Wakeup loaded = new Wakeup();
        loads.forEach(load -> loading.put(load, loaded));
        reads.submit(
                false,
                (sequential, scattered) -> {
                    Map<Chunk, List<RecordedChange>> read = new LinkedHashMap<>();
                    for (Load load : loads) {
                        List<RecordedChange> changes = load.chunk.read(sequential);
                        for (int i = 0; i < changes.size(); i++) {
                            if (changes.get(i).isIncompleteIn(keys)) {
                                changes.set(i, changes.get(i).completed(scattered));
                            }
                        }
                        read.put(load.chunk, changes);
                    }
                    return read;
                },
                read -> {
                    loads.forEach(loading::remove);
                    read.orElse(Map.of()).forEach(this::keep);
                    loaded.fire();
                });
    }

    /**
     * Caches a chunk's changes, and evicts the least recently used chunks if the cache is full. If
     * the chunk is cached already, the old values that were fetched for other readers are kept.
     */
    private void keep(Chunk chunk, List<RecordedChange> changes) {
        List<RecordedChange> earlier = cached.remove(chunk);
        for (int i = 0; earlier != null && i < earlier.size(); i++) {
            if (changes.get(i).absentBytes() > 0) {
                changes.set(i, earlier.get(i));
            }
        }
        bytes += earlier == null ? chunk.heapBytes : 0;
        for (Iterator<Chunk> oldest = cached.keySet().iterator();
                bytes > maxBytes && oldest.hasNext();
                oldest.remove()) {
            bytes -= oldest.next().heapBytes;
        }
        cached.put(chunk, changes);
    }

    void clear() {
        cached.clear();
        bytes = 0;
    }
}
