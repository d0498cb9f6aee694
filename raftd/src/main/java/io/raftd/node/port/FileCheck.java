package io.raftd.node.port;

import io.raftd.raft.model.Snapshot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a running node's check of the files that its next start needs. A file is
 * <i>lost</i> if another program has deleted, replaced or truncated it, or if it is damaged.
 *
 * @param losses for each lost file that has not been rewritten yet, its name and what has happened
 *     to it
 * @param lostSnapshot the newest snapshot if its file is lost, otherwise null
 * @param strays the names of other programs' files that the check has moved out of the directory of
 *     the Raft log, because the node's next start would fail if it found them there. An example is
 *     a copy of a log segment that logrotate has made.
 */
public record FileCheck(
        Verdict verdict,
        List<String> losses,
        @Nullable Snapshot lostSnapshot,
        List<String> strays) {
    public static final FileCheck INTACT =
            new FileCheck(Verdict.INTACT, List.of(), null, List.of());

    public FileCheck(Verdict verdict, String loss) {
        this(verdict, List.of(loss), null, List.of());
    }

    /** The state of the data directory, and what must be done about it. */
    public enum Verdict {
        INTACT,
        /**
         * The node can go on writing, but could not restart until it has taken a new snapshot.
         * Either the snapshot is lost, or entries between the snapshot and the start of the log are
         * missing.
         */
        NEEDS_SNAPSHOT,
        /**
         * The node must rewrite files from its memory with {@link StorageRepair#rewrite}, and
         * cannot read or store anything until then. There are two possible causes. Either the Raft
         * log or the hard state (term and vote) is lost. Or the identity file, which says which
         * node and cluster the directory belongs to, still exists but is damaged or unreadable.
         */
        NEEDS_REWRITE,
        /**
         * The node can no longer tell that the data directory is its own, and must write nothing to
         * that path, because another node may use it now. Either the directory is gone, or its
         * identity file (which names its node and cluster) was deleted or replaced, or that file is
         * still unreadable after it was rewritten.
         */
        DIRECTORY_LOST,
        /**
         * The data directory is no longer at its path, but still exists elsewhere. The node must
         * write nothing until the directory is back at its path.
         */
        DIRECTORY_MOVED,
        /**
         * The node lacks the permission to use the data directory, and must write nothing until the
         * permission is back.
         */
        ACCESS_DENIED;

        public boolean lacksDirectory() {
            return this == DIRECTORY_LOST || this == DIRECTORY_MOVED || this == ACCESS_DENIED;
        }
    }

    /**
     * Returns whether the node can go on reading and writing its Raft log and its hard state (term
     * and vote).
     */
    public boolean isUsable() {
        return verdict == Verdict.INTACT || verdict == Verdict.NEEDS_SNAPSHOT;
    }
}
