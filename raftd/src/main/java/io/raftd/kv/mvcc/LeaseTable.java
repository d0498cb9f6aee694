package io.raftd.kv.mvcc;

import io.raftd.kv.tree.ByteWords;
import io.raftd.kv.tree.OrderedMap;
import io.raftd.kv.tree.StateHash;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The leases of the key-value store, with their deadlines and their keys. A lease is a timer. When
 * it expires, the store deletes the keys that are linked to it.
 *
 * <p>Leaders stamp each log entry with the cluster time. That time can jump ahead when the leader
 * changes, and such a jump must not make a lease expire early. The table therefore measures
 * deadlines on its own clock. This clock advances by the cluster time between two consecutive
 * entries, but only if both entries have the same term.
 */
public final class LeaseTable {
    /** The approximate heap size of a lease. */
    public static final int LEASE_BYTES = 192;

    /** The approximate heap size of a key's link to its lease, without the key. */
    public static final int LINK_BYTES = 56;

    /** The hash seed: "lease" in ASCII. */
    private static final long LEASE_TAG = 0x6c65617365L;

    public static final byte[] NO_OWNER = {};

    private static final long MIN_TICK_MS = 1000;
    private static final long MAX_TICK_MS = 60_000;

    private OrderedMap<Granted> byId = new OrderedMap<>();
    private OrderedMap<Granted> byDeadline = new OrderedMap<>();

    /** The keys that have a lease, ordered by lease id and then by key. */
    private OrderedMap<Boolean> keys = new OrderedMap<>();

    private long term;
    private long clockMs;
    private long digest;
    private long linkBytes;
    private long ownerBytes;

    /** The size of all leases and links that were ever removed. */
    private long releasedBytes;

    /** The number of leases that have expired. This count is not part of the replicated state. */
    private long expired;

    /**
     * A lease. An {@code implicit} lease was created by a write that gave a key a time to live.
     * Such a lease is removed as soon as it has no keys left. {@code owner} is a key prefix, or
     * empty.
     */
    public record Granted(long id, long ttlMs, long deadlineMs, boolean implicit, byte[] owner) {
        public long hash() {
            StateHash hash = new StateHash(LEASE_TAG)
                    .add(id)
                    .add(ttlMs)
                    .add(deadlineMs)
                    .add(implicit ? 1 : 0);
            return (owner.length == 0 ? hash : hash.add(owner)).end();
        }
    }

    /** Creates an empty table. {@code term} is the term of the last applied log entry. */
    public LeaseTable(long term, long clockMs) {
        this.term = term;
        this.clockMs = clockMs;
    }

    /** Returns an independent copy in O(1). */
    public LeaseTable fork() {
        LeaseTable fork = new LeaseTable(term, clockMs);
        fork.byId = byId.fork();
        fork.byDeadline = byDeadline.fork();
        fork.keys = keys.fork();
        fork.digest = digest;
        fork.linkBytes = linkBytes;
        fork.ownerBytes = ownerBytes;
        fork.expired = expired;
        fork.releasedBytes = releasedBytes;
        return fork;
    }

    /** Estimates how much memory this fork holds that the current table has let go. */
    long retainedBytes(LeaseTable current) {
        return Math.min(bytes(), current.releasedBytes - releasedBytes);
    }

    /** Returns an empty table, for which all that forks of this one hold counts as retained. */
    LeaseTable emptied() {
        LeaseTable empty = new LeaseTable(term, clockMs);
        empty.releasedBytes = releasedBytes + bytes();
        return empty;
    }

    /** Lets the leases of an import, whose clock has not run yet, take the place of these. */
    void handOverTo(LeaseTable imported) {
        imported.term = term;
        imported.expired = expired;
        imported.releasedBytes = releasedBytes + bytes();
    }

    public long term() {
        return term;
    }

    public long clockMs() {
        return clockMs;
    }

    public long expired() {
        return expired;
    }

    public OrderedMap<Granted> byId() {
        return byId;
    }

    public long bytes() {
        return byId.size() * LEASE_BYTES + linkBytes + ownerBytes;
    }

    public long digest() {
        return digest + new StateHash(LEASE_TAG).add(term).add(clockMs).end();
    }

    /**
     * Advances the clock for a log entry that was created {@code elapsedMs} after the previous
     * entry.
     */
    public void advance(long entryTerm, long elapsedMs) {
        clockMs += entryTerm == term ? elapsedMs : 0;
        term = entryTerm;
    }

    /**
     * Returns the time in ms from the last log entry until the leader must write another entry.
     * Returns {@code Long.MAX_VALUE} if there are no leases.
     *
     * <p>The leader must write an entry at the next deadline, so that the lease expires. An idle
     * leader also writes entries before that deadline. If the leader changes, the clock does not
     * count the time since the last entry, so leases expire later by that time. Frequent entries
     * keep this delay short.
     */
    public long tickMs() {
        Granted next = nextToExpire();
        if (next == null) {
            return Long.MAX_VALUE;
        }
        long remaining = Math.max(0, next.deadlineMs + 1 - clockMs);
        return Math.min(remaining, Math.clamp(remaining / 8, MIN_TICK_MS, MAX_TICK_MS));
    }

    private @Nullable Granted nextToExpire() {
        byte[] first = byDeadline.firstKey();
        return first == null ? null : byDeadline.get(first);
    }

    /** Returns the expired lease with the earliest deadline, or null if no lease has expired. */
    public @Nullable Granted overdue() {
        Granted next = nextToExpire();
        // Timestamps are rounded down, so at the deadline itself a part of the ttl may be left.
        if (next == null || next.deadlineMs >= clockMs) {
            return null;
        }
        return next;
    }

    /**
     * Returns whether a lease is overdue this long after the last entry. A negative time stands for
     * a moment before that entry.
     */
    public boolean hasOverdue(long sinceEntryMs) {
        Granted next = nextToExpire();
        return next != null && next.deadlineMs < clockMs + sinceEntryMs;
    }

    /**
     * Counts the leases that are overdue then, but stops once they have {@code maxKeys} keys
     * together. A lease without keys counts as one key.
     */
    public int countOverdue(long sinceEntryMs, long maxKeys) {
        int[] found = {0};
        int[] left = {(int) Math.min(maxKeys, Integer.MAX_VALUE)};
        byDeadline.forEach((_, lease) -> {
            if (lease.deadlineMs >= clockMs + sinceEntryMs) {
                return false;
            }
            found[0]++;
            left[0] -= Math.max(1, countKeys(lease.id, left[0]));
            return left[0] > 0;
        });
        return found[0];
    }

    public void countExpiry() {
        expired++;
    }

    public @Nullable Granted get(long id) {
        return byId.get(encode(id));
    }

    /** Returns the lease with the next id in unsigned order, or null. */
    @Nullable
    Granted after(long id) {
        byte[] next = byId.ceilingKey(join(id, new byte[1]));
        return next == null ? null : byId.get(next);
    }

    /** Uses the seed to derive a positive id that is not in use. */
    long unusedId(StateHash seed) {
        long id = 0;
        while (id == 0 || get(id) != null) {
            id = seed.add(LEASE_TAG).end() >>> 1;
        }
        return id;
    }

    public void start(long id, long ttlMs, boolean implicit, byte[] owner) {
        add(new Granted(id, ttlMs, clockMs + ttlMs, implicit, owner));
    }

    public void renew(Granted lease) {
        remove(lease.id);
        start(lease.id, lease.ttlMs, lease.implicit, lease.owner);
    }

    /** Returns the time to live that a lease gets in a new cluster. */
    public long ttlAfter(LeaseRestart restart, Granted lease) {
        return restart.ttlMs(lease.implicit, lease.ttlMs, lease.deadlineMs - clockMs);
    }

    public void add(Granted lease) {
        byId.put(encode(lease.id), lease);
        byDeadline.put(join(lease.deadlineMs, encode(lease.id)), lease);
        digest += lease.hash();
        ownerBytes += lease.owner.length;
    }

    public void remove(long id) {
        Granted lease = byId.remove(encode(id));
        if (lease != null) {
            byDeadline.remove(join(lease.deadlineMs, encode(id)));
            digest -= lease.hash();
            ownerBytes -= lease.owner.length;
            releasedBytes += LEASE_BYTES + lease.owner.length;
        }
    }

    /** Moves a key from one lease to another. Id 0 stands for no lease. */
    public void move(byte[] key, long from, long to) {
        if (from != 0) {
            keys.remove(join(from, key));
            linkBytes -= LINK_BYTES + key.length;
            releasedBytes += LINK_BYTES + key.length;
        }
        if (to != 0) {
            keys.put(join(to, key), true);
            linkBytes += LINK_BYTES + key.length;
        }
    }

    /** Removes a lease if it is implicit and has no keys left. */
    void removeIfUnused(long id) {
        Granted lease = get(id);
        if (lease != null && lease.implicit && countKeys(id, 1) == 0) {
            remove(id);
        }
    }

    /** Returns whether a lease is implicit and has only one key left. */
    public boolean endsWithNextKey(long id) {
        Granted lease = get(id);
        return lease != null && lease.implicit && countKeys(id, 2) == 1;
    }

    /** Counts the keys of a lease, but stops at {@code limit}. */
    public int countKeys(long id, int limit) {
        int[] found = {0};
        keys.forEachFrom(
                encode(id), (link, _) -> ByteWords.at(link, 0) == id && ++found[0] < limit);
        return found[0];
    }

    /** Returns a lease's next key in ascending order, or null. Start with an empty key. */
    public byte @Nullable [] keyAfter(long id, byte[] key) {
        return keyFrom(id, Arrays.copyOf(key, key.length + 1));
    }

    byte @Nullable [] keyFrom(long id, byte[] key) {
        Link next = linkFrom(id, key);
        return next == null || next.lease != id ? null : next.key;
    }

    /** A key and its lease. */
    public record Link(long lease, byte[] key) {}

    /** Returns the next link, in the order of lease ids and then of keys, or null. */
    public @Nullable Link linkAfter(long id, byte[] key) {
        return linkFrom(id, Arrays.copyOf(key, key.length + 1));
    }

    private @Nullable Link linkFrom(long id, byte[] key) {
        byte[] next = keys.ceilingKey(join(id, key));
        return next == null
                ? null
                : new Link(
                        ByteWords.at(next, 0), Arrays.copyOfRange(next, Long.BYTES, next.length));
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
