package io.raftd.kv.history;

import io.raftd.capacity.work.Quota;
import io.raftd.capacity.work.Signal;
import io.raftd.keys.KeyRange;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads chunks from the files of the history on another thread, and caches the most recently used
 * chunks. The <i>history</i> is the list of recent changes (puts and deletions) to the keys, and a
 * <i>chunk</i> is a run of consecutive changes.
 *
 * <p>A stored change may lack its <i>old value</i>, the value that the key had before. The files
 * then have that value only in the key's previous change. Fetching it costs another read, so the
 * cache fetches old values only for the keys that a reader names.
 */
final class ChunkCache {
    private final ReadQueue reads;
    private final long maxBytes;
    private final Map<Chunk, List<RecordedChange>> cached = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Load, Signal> loading = new HashMap<>();
    private long bytes;

    /**
     * Identifies a read in progress, so that readers who need the same data can wait for one read.
     * If {@code keys} is null, the read fetches a chunk that is not cached. Otherwise the chunk is
     * cached already, and the read fetches the missing old values of those keys.
     */
    private record Load(Chunk chunk, @Nullable KeyRange keys) {}

    ChunkCache(ReadQueue reads, long maxBytes) {
        this.reads = reads;
        this.maxBytes = maxBytes;
    }

    /**
     * Returns the changes of chunk {@code i}, if they are cached and include the old values of
     * {@code keys}. If the chunk or one of those values is not cached, it starts a read from the
     * files and returns null. The caller should then ask again when the read is done. A read that
     * fails caches nothing, so the result stays null.
     *
     * @param keys the keys whose changes need their old values, or null for none
     * @param quota the caller's budget of work for its current run on the event loop. If the caller
     *     has to wait for a read, this method ends that run with {@link Quota#await}, so that the
     *     caller runs again when the read is done.
     */
    @Nullable
    List<RecordedChange> get(List<Chunk> chunks, int i, @Nullable KeyRange keys, Quota quota) {
        Chunk wanted = chunks.get(i);
        List<RecordedChange> changes = cached(wanted, keys);
        if (changes != null) {
            return changes;
        }
        Load load = new Load(wanted, cached.containsKey(wanted) ? keys : null);
        if (!loading.containsKey(load)) {
            start(load.keys == null ? withReadAhead(chunks, i) : List.of(load), keys);
        }
        Signal loaded = loading.get(load);
        if (loaded != null) {
            quota.await(loaded);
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
     * Returns what to load when chunk {@code first} is needed: that chunk, and perhaps some of the
     * following chunks, up to half of the cache's size. The following chunks are included only if
     * the chunk before {@code first} is cached, which suggests a sequential reader, and if no other
     * read is in progress. Several readers that all read ahead would push each other's chunks out
     * of the cache.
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
        Signal loaded = new Signal();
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
