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
 * @param strays files of other programs, such as copies of segment files that logrotate has made,
 *     that the check has moved out of the log's directory, because the node's next start would fail
 *     if it found them there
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
         * The log or the hard state (term and vote) is lost. Or the identity file, which says which
         * node and cluster the directory belongs to, is still there but is damaged or unreadable.
         * Nothing can be read or stored until {@link StorageRepair#rewrite} has rewritten it from
         * memory.
         */
        NEEDS_REWRITE,
        /**
         * The data directory is gone, or its identity file was deleted or replaced, or is still
         * unreadable after it was rewritten. The node must write nothing to that path, because it
         * cannot know who else uses it now.
         */
        DIRECTORY_LOST,
        /**
         * The data directory is no longer at its path, but still exists elsewhere. The node must
         * write nothing until it is back.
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

    /** Returns whether the log and the hard state can be used. */
    public boolean isUsable() {
        return verdict == Verdict.INTACT || verdict == Verdict.NEEDS_SNAPSHOT;
    }
}
