package io.raftctl.sim;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The manual's table of what becomes of an old key, written without the code that it checks. */
final class RestoreModel {
    private RestoreModel() {}

    /** A key. If it is permanent, its lease and its deadline are 0. */
    record StoredKey(String name, ByteString value, long modRevision, long lease, long deadlineMs) {
        boolean expires() {
            return lease != 0;
        }

        boolean isLock() {
            return expires() && name.endsWith("/" + Long.toHexString(lease));
        }

        StoredKey until(long otherMs) {
            return new StoredKey(name, value, modRevision, lease, otherMs);
        }

        @Override
        public String toString() {
            String text = value.size() < 20 ? value.toStringUtf8() : value.size() + " bytes";
            return expires()
                    ? "%s=%s on lease %x until %d".formatted(name, text, lease, deadlineMs)
                    : name + "=" + text;
        }
    }

    record Lease(long ttlMs, long deadlineMs) {}

    /** A cluster's data at one moment. */
    record State(long revision, SortedMap<String, StoredKey> keys, Map<Long, Lease> leases) {}

    /** Returns an old key, or null if it counts as missing from the source. */
    static @Nullable StoredKey usable(@Nullable StoredKey old, long nowMs) {
        return old == null || old.isLock() || old.expires() && old.deadlineMs <= nowMs ? null : old;
    }

    /** Returns the key after a restore: one of the two arguments, or null for none. */
    static @Nullable StoredKey restored(@Nullable StoredKey usable, @Nullable StoredKey now) {
        boolean stays = now != null
                && (now.isLock() || now.expires() && (usable == null || usable.expires()));
        return stays ? now : usable;
    }

    /** Returns the key after the undo of its last write. */
    static @Nullable StoredKey undone(@Nullable StoredKey usable, @Nullable StoredKey now) {
        return now != null && now.isLock() ? now : usable;
    }

    /** Returns the key after {@code kv import}, which deletes nothing and skips equal keys. */
    static @Nullable StoredKey imported(@Nullable StoredKey usable, @Nullable StoredKey now) {
        return usable == null || looksSame(usable, now) ? now : usable;
    }

    /** Returns the key after a merge from etcd, which deletes nothing. */
    static @Nullable StoredKey merged(@Nullable StoredKey usable, @Nullable StoredKey now) {
        return usable == null ? now : restored(usable, now);
    }

    static boolean looksSame(@Nullable StoredKey a, @Nullable StoredKey b) {
        return a == null || b == null
                ? a == null && b == null
                : a.value.equals(b.value) && a.expires() == b.expires();
    }
}
