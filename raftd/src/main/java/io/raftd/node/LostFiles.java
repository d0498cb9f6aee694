package io.raftd.node;

import java.util.List;

/**
 * Says which files a running node has lost (they were deleted, replaced, truncated or damaged), and
 * how far it has got with rewriting them from its memory. It covers only the files that the node's
 * next start needs.
 *
 * @param text names the files and what has happened to them
 */
public record LostFiles(Stage stage, String text) {
    public static final LostFiles NONE = new LostFiles(Stage.NONE, "");

    /** The state of the repair. */
    public enum Stage {
        NONE,
        /** The node is rewriting the lost files from its memory. */
        REWRITING,
        /**
         * The repair makes no progress, for example because the disk is full. The node accepts no
         * new Raft log entries, and keeps trying to repair the files.
         */
        STUCK,
        /**
         * The repair needs a new snapshot, but cannot take one. The snapshot must contain the
         * history of recent changes to keys, and the files of that history are lost too. The
         * operator can solve that with {@code raftctl kv compact}, which drops the history. That
         * command is a log entry, so the node keeps accepting entries in this stage, unlike when it
         * is {@link #STUCK}.
         */
        NEEDS_COMPACTION,
        /**
         * The data directory is gone, or the identity file in it is gone or unusable. That file
         * says which node and cluster the directory belongs to. The node takes no part in its
         * cluster.
         */
        DIRECTORY,
        /**
         * The data directory was moved or unmounted. The node takes no part in its cluster until
         * the directory is back.
         */
        MOVED,
        /**
         * The node lacks the permission to use its data directory. It takes no part in its cluster
         * until the permission is back.
         */
        DENIED;

        public boolean lacksDirectory() {
            return this == DIRECTORY || this == MOVED || this == DENIED;
        }
    }

    /**
     * Returns whether files are lost and the node cannot currently rewrite them, so that some of
     * its data may exist only in its memory.
     */
    public boolean isBeyondRepair() {
        return stage != Stage.NONE && stage != Stage.REWRITING;
    }

    /** Receives news about a node's lost files and their repair. It is called on the event loop. */
    public interface Listener {
        Listener NONE = new Listener() {};

        default void changed(LostFiles lost) {}

        /**
         * Reports that the node has moved files of another program out of the directory of its Raft
         * log, because its next start would fail if it found them there. An example is a copy of a
         * log segment that logrotate has made. {@code strays} are the names of the moved files.
         */
        default void setAside(List<String> strays) {}
    }
}
