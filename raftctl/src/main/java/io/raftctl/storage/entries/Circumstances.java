package io.raftctl.storage.entries;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the entries of a log do not say about themselves. Each answer is null if it is unknown. */
public interface Circumstances {
    Circumstances UNKNOWN = new Circumstances() {};

    /**
     * The keys that an entry has deleted.
     *
     * @param first a few of them
     */
    record Deleted(long count, List<String> first) {
        public static final Deleted NONE = new Deleted(0, List.of());
    }

    /** Returns the selected keys that went with the leases which an entry has ended. */
    default @Nullable Deleted deletedBy(long index) {
        return null;
    }

    /** Returns why the leader changed before an entry that begins a term. */
    default @Nullable String causeOf(long term, long index) {
        return null;
    }

    /** Returns who asked for a change of members, a forced installation or a new leader. */
    default @Nullable String callerOf(long term, long index, EntryKind kind) {
        return null;
    }
}
