package io.raftd.watch;

import static java.util.Objects.requireNonNull;

import io.raftd.keys.KeyRange;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Finds the watched ranges that contain a key, without examining every range. Each range is filed
 * under the prefix that all of its keys share, so a search costs one lookup for each prefix length
 * in use.
 */
final class WatchIndex {
    private final TreeMap<Integer, Map<ByteBuffer, Map<Bounds, WatchedRange>>> byLength =
            new TreeMap<>();

    private record Bounds(ByteBuffer key, ByteBuffer end) {
        static Bounds of(KeyRange keys) {
            return new Bounds(ByteBuffer.wrap(keys.key()), ByteBuffer.wrap(keys.end()));
        }
    }

    /** Adds a range unless an equal one is there, and returns the one that the index has. */
    WatchedRange add(WatchedRange range) {
        byte[] prefix = range.keys.commonPrefix();
        return byLength.computeIfAbsent(prefix.length, _ -> new HashMap<>())
                .computeIfAbsent(ByteBuffer.wrap(prefix), _ -> new LinkedHashMap<>(2))
                .computeIfAbsent(Bounds.of(range.keys), _ -> range);
    }

    void remove(WatchedRange range) {
        byte[] prefix = range.keys.commonPrefix();
        var byPrefix = requireNonNull(byLength.get(prefix.length));
        var ranges = requireNonNull(byPrefix.get(ByteBuffer.wrap(prefix)));
        ranges.remove(Bounds.of(range.keys));
        if (ranges.isEmpty()) {
            byPrefix.remove(ByteBuffer.wrap(prefix));
        }
        if (byPrefix.isEmpty()) {
            byLength.remove(prefix.length);
        }
    }

    /** Passes on each range that contains the key, and returns the number of steps taken. */
    int forEach(byte[] key, Consumer<WatchedRange> action) {
        int steps = 0;
        for (var byPrefix : byLength.entrySet()) {
            if (byPrefix.getKey() > key.length) {
                break;
            }
            var ranges = byPrefix.getValue()
                    .getOrDefault(ByteBuffer.wrap(key, 0, byPrefix.getKey()), Map.of());
            for (WatchedRange range : ranges.values()) {
                if (range.keys.contains(key)) {
                    action.accept(range);
                }
            }
            steps += 1 + ranges.size();
        }
        return steps;
    }

    void forAll(Consumer<WatchedRange> action) {
        byLength.values()
                .forEach(byPrefix ->
                        byPrefix.values().forEach(ranges -> ranges.values().forEach(action)));
    }
}
