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
    private final Map<Chunk, List<RecordedChange>> cached = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Chunk, Signal> loading = new HashMap<>();
    private long bytes;

    ChunkCache(ReadQueue reads, long maxBytes) {
        this.reads = reads;
        this.maxBytes = maxBytes;
    }

    /** Returns the changes of one of the chunks, or null if they have to be read or cannot be. */
    @Nullable
    List<RecordedChange> get(List<Chunk> chunks, int i, Quota quota) {
        Chunk wanted = chunks.get(i);
        if (isAbsent(wanted)) {
            boolean sequential = i > 0 && cached.containsKey(chunks.get(i - 1));
            int end = i + 1;
            for (long size = wanted.heapBytes;
                    sequential && end < chunks.size() && isAbsent(chunks.get(end));
                    end++) {
                size += chunks.get(end).heapBytes;
                if (size > maxBytes / 2) {
                    break;
                }
            }
            load(List.copyOf(chunks.subList(i, end)));
        }
        Signal loaded = loading.get(wanted);
        if (loaded != null) {
            quota.await(loaded);
        }
        return cached.get(wanted);
    }

    private boolean isAbsent(Chunk chunk) {
        return chunk.changes == null && !cached.containsKey(chunk) && !loading.containsKey(chunk);
    }

    private void load(List<Chunk> chunks) {
        Signal loaded = new Signal();
        chunks.forEach(chunk -> loading.put(chunk, loaded));
        reads.submit(
                false,
                (sequential, scattered) -> {
                    Map<Chunk, List<RecordedChange>> read = new LinkedHashMap<>();
                    for (Chunk chunk : chunks) {
                        List<RecordedChange> changes = chunk.read(sequential);
                        for (int i = 0; i < changes.size(); i++) {
                            changes.set(i, changes.get(i).completed(scattered));
                        }
                        read.put(chunk, changes);
                    }
                    return read;
                },
                read -> {
                    chunks.forEach(loading::remove);
                    read.orElse(Map.of()).forEach(this::keep);
                    loaded.fire();
                });
    }

    private void keep(Chunk chunk, List<RecordedChange> changes) {
        bytes += chunk.heapBytes;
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
