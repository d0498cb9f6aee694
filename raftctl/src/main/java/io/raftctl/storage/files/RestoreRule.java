package io.raftctl.storage.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import io.raftd.keys.LockKeys;
import io.raftd.kv.mvcc.LeaseRestart;
import io.raftd.protocol.wire.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * Decides what becomes of a key when old keys are put back. Every restore, undo and import asks
 * this class, and the manual has the rule as a table in {@code snapshots.md}.
 *
 * <p>Other programs build locks and registrations from plain expiring keys, and take a successful
 * renewal of their lease as proof that they still own them. So one expiring key never replaces
 * another, and a lease that has ended never returns to a running cluster.
 */
public final class RestoreRule {
    /** What a key is, in the source or in the cluster. */
    public enum Kind {
        ABSENT,
        PERMANENT,
        EXPIRING,
        LOCK;

        /** Returns the kind of a key in the cluster. Null stands for no key. */
        public static Kind of(@Nullable KeyValue key) {
            return key == null ? ABSENT : of(key.getKey(), key.getLease());
        }

        /** The key of a lock is raftctl's, or ends with its lease's id, as in etcd's lock API. */
        public static Kind of(ByteString key, long lease) {
            if (lease == 0) {
                return PERMANENT;
            }
            String name = key.toString(ISO_8859_1);
            boolean lock = name.startsWith(LockKeys.PREFIX)
                    || name.endsWith("/" + Long.toHexString(lease))
                    || name.endsWith("/" + Long.toString(lease, 16));
            return lock ? LOCK : EXPIRING;
        }

        /**
         * Returns what an old key of this kind counts as today. A lock and a key whose time has run
         * out are missing from the source.
         */
        public Kind aged(long deadlineMs, long nowMs) {
            return this == LOCK || this == EXPIRING && deadlineMs <= nowMs ? ABSENT : this;
        }
    }

    /** What to do about one key. */
    public enum Verdict {
        PUT_BACK,
        DELETE,
        /** The cluster's key stays, because a live client may own it. */
        LEAVE_ALONE,
        /** Neither side has the key. */
        NOTHING
    }

    private RestoreRule() {}

    /** Decides for a restore, or for a merge from etcd. {@code old} must be {@link Kind#aged}. */
    public static Verdict ofRestore(Kind old, Kind now) {
        return switch (now) {
            case LOCK -> Verdict.LEAVE_ALONE;
            case EXPIRING -> old == Kind.PERMANENT ? Verdict.PUT_BACK : Verdict.LEAVE_ALONE;
            case PERMANENT -> old == Kind.ABSENT ? Verdict.DELETE : Verdict.PUT_BACK;
            case ABSENT -> old == Kind.ABSENT ? Verdict.NOTHING : Verdict.PUT_BACK;
        };
    }

    /** An undo names the write that has made the key what it is, so an expiring key changes too. */
    public static Verdict ofUndo(Kind old, Kind now) {
        return ofRestore(old, now == Kind.EXPIRING ? Kind.PERMANENT : now);
    }

    /** {@code kv import} is an ordinary write of its input, whatever the cluster has. */
    public static Verdict ofImport(Kind old) {
        return ofRestore(old, Kind.ABSENT);
    }

    /**
     * Decides for a new cluster, whose state was saved this long ago. A granted lease starts again
     * with its full time, as in etcd, so that its client can return and renew it. A key with a time
     * to live of its own keeps its deadline.
     */
    public static LeaseRestart ofNewCluster(long ageMs) {
        return (implicit, ttlMs, remainingMs) ->
                implicit ? remainingMs - Math.max(0, ageMs) : ttlMs;
    }
}
