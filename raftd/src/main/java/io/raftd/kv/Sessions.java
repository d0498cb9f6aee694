package io.raftd.kv;

import static java.util.Objects.requireNonNull;

import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.Rejected;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.tree.OrderedMap;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The table of client sessions, which ensures that a retried write is executed at most once. A
 * session opens with its first write, caches the results of its writes, and expires when idle. The
 * package documentation explains why expiry is safe.
 */
final class Sessions {
    /**
     * How long a session lives after its last use, measured by the timestamps of log entries. The
     * value is not configurable, because all replicas must agree on it.
     */
    static final long LIFETIME_MS = 600_000;

    /**
     * The maximum number of expired sessions to remove per log entry. The limit keeps entries quick
     * to apply, and must be the same on all replicas. Removal keeps pace with new sessions, because
     * an entry opens at most one session.
     */
    static final int SWEPT_PER_ENTRY = 64;

    private final OrderedMap<SessionState> byId;

    /** The session ids, ordered by expiry time and then by id. */
    private final OrderedMap<byte[]> byExpiry;

    /**
     * This table's owner token. The table may change a session in place only if the session has
     * this token. Other sessions may be shared with a {@link #fork}, and must be copied first.
     */
    private Object owner = new Object();

    private long digest;
    private long bytes;

    /** The session of the write that is being executed. */
    private @Nullable SessionState admitted;

    Sessions() {
        this(new OrderedMap<>(), new OrderedMap<>());
    }

    private Sessions(OrderedMap<SessionState> byId, OrderedMap<byte[]> byExpiry) {
        this.byId = byId;
        this.byExpiry = byExpiry;
    }

    /** Returns an independent copy in O(1). */
    Sessions fork() {
        owner = new Object();
        Sessions fork = new Sessions(byId.fork(), byExpiry.fork());
        fork.digest = digest;
        fork.bytes = bytes;
        return fork;
    }

    OrderedMap<SessionState> byId() {
        return byId;
    }

    /** Returns the sum of the hashes of all sessions. */
    long digest() {
        return digest;
    }

    /** Returns the estimated heap size of all sessions. */
    long bytes() {
        return bytes;
    }

    private void count(SessionState session) {
        digest += session.hash();
        bytes += session.bytes();
    }

    private void discount(SessionState session) {
        digest -= session.hash();
        bytes -= session.bytes();
    }

    /** Removes up to {@link #SWEPT_PER_ENTRY} expired sessions, oldest first. */
    void sweep(long nowMs) {
        for (int i = 0; i < SWEPT_PER_ENTRY; i++) {
            byte[] first = byExpiry.firstKey();
            if (first == null || ByteBuffer.wrap(first).getLong() > nowMs) {
                return;
            }
            byte[] id = requireNonNull(byExpiry.remove(first));
            discount(requireNonNull(byId.remove(id)));
        }
    }

    /**
     * Opens or extends the session of a write. Returns null if the write must be executed, and then
     * passed to {@link #record}. Otherwise returns its result: the cached one if it is a retry, or
     * a rejection if its session has expired or the client has confirmed receiving the result.
     */
    @Nullable
    CommandResult admit(SessionStamp stamp, long nowMs) {
        byte[] id = idOf(stamp);
        SessionState known = byId.get(id);
        boolean live = known == null
                ? Math.abs(nowMs - stamp.clusterTimeMs()) < LIFETIME_MS
                : nowMs < known.expiresMs();
        if (!live) {
            return Rejected.SESSION_EXPIRED;
        }
        SessionState session = known == null
                ? open(id, Math.max(nowMs, stamp.clusterTimeMs()) + LIFETIME_MS)
                : own(known);
        discount(session);
        extend(session, nowMs + LIFETIME_MS);
        session.completeBefore(stamp.firstIncomplete());
        count(session);
        admitted = session;
        if (stamp.sequence() < session.firstIncomplete()) {
            return Rejected.STALE;
        }
        return session.answer(stamp.sequence());
    }

    /** Caches the result of the write that was admitted last. */
    void record(SessionStamp stamp, CommandResult result) {
        SessionState session = requireNonNull(admitted);
        discount(session);
        session.keep(stamp.sequence(), result);
        count(session);
    }

    /** Returns whether a result is cached for this stamp. */
    boolean has(SessionStamp stamp) {
        SessionState known = byId.get(idOf(stamp));
        return known != null
                && stamp.sequence() >= known.firstIncomplete()
                && known.answer(stamp.sequence()) != null;
    }

    private SessionState open(byte[] id, long expiresMs) {
        SessionState session = new SessionState(owner, id, expiresMs);
        add(session);
        return session;
    }

    /** Adds a session that is not yet in the table. */
    void add(SessionState session) {
        byId.put(session.id(), session);
        byExpiry.put(expiryKey(session), session.id());
        count(session);
    }

    private SessionState own(SessionState known) {
        SessionState session = known.ownedBy(owner);
        if (session != known) {
            byId.put(session.id(), session);
        }
        return session;
    }

    private void extend(SessionState session, long expiresMs) {
        if (expiresMs > session.expiresMs()) {
            byExpiry.remove(expiryKey(session));
            session.extend(expiresMs);
            byExpiry.put(expiryKey(session), session.id());
        }
    }

    private static byte[] expiryKey(SessionState session) {
        return ByteBuffer.allocate(Long.BYTES + session.id().length)
                .putLong(session.expiresMs())
                .put(session.id())
                .array();
    }

    private static byte[] idOf(SessionStamp stamp) {
        UUID id = stamp.session();
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
    }
}
