package io.raftd.kv;

/**
 * The counters and totals of a serialized key-value store.
 *
 * @param appliedIndex the index of the last applied entry, or 0 if there is none
 * @param clusterTimeMs the timestamp of that entry, on the cluster's replicated clock
 * @param revision the store's revision
 * @param items the number of keys
 * @param sessions the number of client sessions, including expired sessions that are not yet
 *     removed
 * @param digest the value of {@link KeyValueStore#digest}
 * @param bytes the serialized size
 */
public record StateSummary(
        long appliedIndex,
        long clusterTimeMs,
        long revision,
        long items,
        long sessions,
        long digest,
        long bytes) {}
