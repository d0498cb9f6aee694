package io.raftd.node.autopilot;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A map whose entries expire unless they are put again. An entry is removed once {@link #tick} has
 * been called more than {@link #TICKS} times since the entry was last put. At the usual two ticks a
 * second, that takes about three seconds. The map keeps its keys in the order in which they first
 * arrived, and ignores new keys while it has {@link #MAX_ENTRIES} entries.
 */
final class Recent<K, V> {
    private static final int TICKS = 6;
    private static final int MAX_ENTRIES = 128;

    private final Map<K, Stamped<V>> entries = new LinkedHashMap<>();
    private long tick;

    private record Stamped<V>(V value, long tick) {}

    void put(K key, V value) {
        if (entries.size() < MAX_ENTRIES || entries.containsKey(key)) {
            entries.put(key, new Stamped<>(value, tick));
        }
    }

    void tick() {
        tick++;
        entries.values().removeIf(entry -> tick - entry.tick > TICKS);
    }

    List<V> values() {
        return entries.values().stream().map(Stamped::value).toList();
    }
}
