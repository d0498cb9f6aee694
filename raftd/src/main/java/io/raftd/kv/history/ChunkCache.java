package io.raftd.kv.history;

import io.raftd.work.Quota;
import io.raftd.work.Signal;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Brings chunks back from the files, and keeps those that were used last. */
final class ChunkCache {
    private final ReadQueue reads;
    private final long maxBytes;
    private final Map<Chunk, Loaded> cached = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Chunk, Signal> loading = new HashMap<>();
    private long bytes;

    /** The changes of a chunk, and whether all have their old values. */
    private record Loaded(List<RecordedChange> changes, boolean whole) {}

    ChunkCache(ReadQueue reads, long maxBytes) {
        this.reads = reads;
        this.maxBytes = maxBytes;
    }

    /**
     * Returns the changes of one of the chunks, or null if they have to be read or cannot be.
     *
     * @param whole whether they need their old values, each of which may take another read
     */
    @Nullable
    List<RecordedChange> get(List<Chunk> chunks, int i, boolean whole, Quota quota) {
        Chunk wanted = chunks.get(i);
        if (isAbsent(wanted, whole)) {
            boolean sequential = i > 0 && cached.containsKey(chunks.get(i - 1));
            int end = i + 1;
            for (long size = wanted.heapBytes;
                    sequential && end < chunks.size() && isAbsent(chunks.get(end), whole);
                    end++) {
                size += chunks.get(end).heapBytes;
                if (size > maxBytes / 2) {
                    break;
                }
            }
            load(List.copyOf(chunks.subList(i, end)), whole);
        }
        List<RecordedChange> changes = cached(wanted, whole);
        Signal loaded = loading.get(wanted);
        if (changes == null && loaded != null) {
            quota.await(loaded);
        }
        return changes;
    }

    private @Nullable List<RecordedChange> cached(Chunk chunk, boolean whole) {
        Loaded found = cached.get(chunk);
        return found == null || whole && !found.whole ? null : found.changes;
    }

    private boolean isAbsent(Chunk chunk, boolean whole) {
        return chunk.changes == null && cached(chunk, whole) == null && !loading.containsKey(chunk);
    }

    private void load(List<Chunk> chunks, boolean whole) {
        Signal loaded = new Signal();
        chunks.forEach(chunk -> loading.put(chunk, loaded));
        reads.submit(
                false,
                (sequential, scattered) -> {
                    Map<Chunk, Loaded> read = new LinkedHashMap<>();
                    for (Chunk chunk : chunks) {
                        List<RecordedChange> changes = chunk.read(sequential);
                        for (int i = 0; whole && i < changes.size(); i++) {
                            changes.set(i, changes.get(i).completed(scattered));
                        }
                        read.put(
                                chunk,
                                new Loaded(
                                        changes,
                                        changes.stream()
                                                .allMatch(each -> each.absentBytes() == 0)));
                    }
                    return read;
                },
                read -> {
                    chunks.forEach(loading::remove);
                    read.orElse(Map.of()).forEach(this::keep);
                    loaded.fire();
                });
    }

    private void keep(Chunk chunk, Loaded changes) {
        bytes += cached.remove(chunk) == null ? chunk.heapBytes : 0;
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
