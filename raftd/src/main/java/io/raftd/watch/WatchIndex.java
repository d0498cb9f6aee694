package io.raftd.watch;

import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * An index that finds the watches whose key range contains a given key, without examining every
 * watch. Each watch is filed under the prefix that all keys in its range share. A search therefore
 * costs one lookup for each prefix length in use.
 */
final class WatchIndex {
    private final TreeMap<Integer, Map<ByteBuffer, Set<Watch>>> byLength = new TreeMap<>();

    void add(Watch watch) {
        byte[] prefix = watch.keys.commonPrefix();
        byLength.computeIfAbsent(prefix.length, length -> new HashMap<>())
                .computeIfAbsent(ByteBuffer.wrap(prefix), group -> new LinkedHashSet<>())
                .add(watch);
    }

    void remove(Watch watch) {
        byte[] prefix = watch.keys.commonPrefix();
        Map<ByteBuffer, Set<Watch>> groups = requireNonNull(byLength.get(prefix.length));
        groups.computeIfPresent(
                ByteBuffer.wrap(prefix),
                (same, group) -> group.remove(watch) && group.isEmpty() ? null : group);
        if (groups.isEmpty()) {
            byLength.remove(prefix.length);
        }
    }

    void forEach(byte[] key, Consumer<Watch> action) {
        for (Map.Entry<Integer, Map<ByteBuffer, Set<Watch>>> groups : byLength.entrySet()) {
            if (groups.getKey() > key.length) {
                return;
            }
            for (Watch watch : groups.getValue()
                    .getOrDefault(ByteBuffer.wrap(key, 0, groups.getKey()), Set.of())) {
                if (watch.keys.contains(key)) {
                    action.accept(watch);
                }
            }
        }
    }
}
