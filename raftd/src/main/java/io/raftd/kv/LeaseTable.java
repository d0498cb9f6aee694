package io.raftd.kv;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The store's leases, their deadlines and their keys.
 *
 * <p>Deadlines are on the table's own clock, which counts only the cluster time between two entries
 * of the same term. Cluster time is the timestamp that leaders put on log entries. It can jump
 * ahead when the leader changes, and such a jump must not end a lease before its holder expects it.
 */
final class LeaseTable {
    /** The approximate heap size of a lease. */
    static final int LEASE_BYTES = 192;

    /** The approximate heap size of a key's link to its lease, without the key. */
    static final int LINK_BYTES = 56;

    /** The hash seed: "lease" in ASCII. */
    private static final long LEASE_TAG = 0x6c65617365L;

    private static final long MIN_TICK_MS = 1000;
    private static final long MAX_TICK_MS = 60_000;

    private OrderedMap<Granted> byId = new OrderedMap<>();
    private OrderedMap<Granted> byDeadline = new OrderedMap<>();

    /** The keys that have a lease, ordered by lease id and then by key. */
    private OrderedMap<byte[]> keys = new OrderedMap<>();

    private long term;
    private long clockMs;
    private long digest;
    private long linkBytes;

    /** A statistic that is not part of the replicated state. */
    private long expired;

    /** A lease. An {@code implicit} lease was created by a put, and ends with its last key. */
    record Granted(long id, long ttlMs, long deadlineMs, boolean implicit) {
        long hash() {
            return new StateHash(LEASE_TAG)
                    .add(id)
                    .add(ttlMs)
                    .add(deadlineMs)
                    .add(implicit ? 1 : 0)
                    .end();
        }
    }

    /** Creates an empty table, as of an entry of the given term. */
    LeaseTable(long term, long clockMs) {
        this.term = term;
        this.clockMs = clockMs;
    }

    /** Returns an independent copy in O(1). */
    LeaseTable fork() {
        LeaseTable fork = new LeaseTable(term, clockMs);
        fork.byId = byId.fork();
        fork.byDeadline = byDeadline.fork();
        fork.keys = keys.fork();
        fork.digest = digest;
        fork.linkBytes = linkBytes;
        return fork;
    }

    long term() {
        return term;
    }

    long clockMs() {
        return clockMs;
    }

    long expired() {
        return expired;
    }

    OrderedMap<Granted> byId() {
        return byId;
    }

    OrderedMap<byte[]> keys() {
        return keys;
    }

    long bytes() {
        return byId.size() * LEASE_BYTES + linkBytes;
    }

    long digest() {
        return digest + new StateHash(LEASE_TAG).add(term).add(clockMs).end();
    }

    /** Accounts for an entry that was created {@code elapsedMs} after the previous entry. */
    void advance(long entryTerm, long elapsedMs) {
        clockMs += entryTerm == term ? elapsedMs : 0;
        term = entryTerm;
    }

    /**
     * Returns how long after the last entry the leader must write another. A change of leader loses
     * the time since the last entry, so an idle leader writes entries before the next deadline too.
     */
    long tickMs() {
        Granted next = nextToExpire();
        if (next == null) {
            return Long.MAX_VALUE;
        }
        long remaining = Math.max(0, next.deadlineMs + 1 - clockMs);
        return Math.min(remaining, Math.max(MIN_TICK_MS, Math.min(remaining / 8, MAX_TICK_MS)));
    }

    private @Nullable Granted nextToExpire() {
        byte[] first = byDeadline.firstKey();
        return first == null ? null : byDeadline.get(first);
    }

    /**
     * Removes and returns the lease that is most overdue, or returns null. Its keys stay linked.
     */
    @Nullable
    Granted pollOverdue() {
        Granted next = nextToExpire();
        // Timestamps are rounded down, so at the deadline itself a part of the ttl may be left.
        if (next == null || next.deadlineMs >= clockMs) {
            return null;
        }
        remove(next.id);
        expired++;
        return next;
    }

    @Nullable
    Granted get(long id) {
        return byId.get(encode(id));
    }

    /** Uses the seed to derive a positive id that is not in use. */
    long unusedId(StateHash seed) {
        long id = 0;
        while (id == 0 || get(id) != null) {
            id = seed.add(LEASE_TAG).end() >>> 1;
        }
        return id;
    }

    /** Creates or renews a lease. */
    void start(long id, long ttlMs, boolean implicit) {
        remove(id);
        add(new Granted(id, ttlMs, clockMs + ttlMs, implicit));
    }

    void add(Granted lease) {
        byId.put(encode(lease.id), lease);
        byDeadline.put(join(lease.deadlineMs, encode(lease.id)), lease);
        digest += lease.hash();
    }

    void remove(long id) {
        Granted lease = byId.remove(encode(id));
        if (lease != null) {
            byDeadline.remove(join(lease.deadlineMs, encode(id)));
            digest -= lease.hash();
        }
    }

    /** Moves a key from one lease to another. Id 0 stands for no lease. */
    void move(byte[] key, long from, long to) {
        if (from != 0) {
            keys.remove(join(from, key));
            linkBytes -= LINK_BYTES + key.length;
        }
        if (to != 0) {
            keys.put(join(to, key), key);
            linkBytes += LINK_BYTES + key.length;
        }
    }

    /** Removes a lease if it is implicit and has no keys left. */
    void removeIfUnused(long id) {
        Granted lease = get(id);
        if (lease != null && lease.implicit && keysOf(id, 1).isEmpty()) {
            remove(id);
        }
    }

    /** Returns whether a lease is implicit and has only one key left. */
    boolean endsWithNextKey(long id) {
        Granted lease = get(id);
        return lease != null && lease.implicit && keysOf(id, 2).size() == 1;
    }

    /** Returns the keys of a lease in ascending order. */
    List<byte[]> keysOf(long id) {
        return keysOf(id, Integer.MAX_VALUE);
    }

    private List<byte[]> keysOf(long id, int limit) {
        List<byte[]> found = new ArrayList<>();
        keys.forEachFrom(
                encode(id),
                (link, key) ->
                        ByteWords.at(link, 0) == id && found.add(key) && found.size() < limit);
        return found;
    }

    private static byte[] encode(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private static byte[] join(long number, byte[] rest) {
        return ByteBuffer.allocate(Long.BYTES + rest.length)
                .putLong(number)
                .put(rest)
                .array();
    }
}
