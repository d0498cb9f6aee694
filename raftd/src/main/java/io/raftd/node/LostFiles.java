package io.raftd.node;

import java.util.List;

/**
 * What a node has lost of the files that its next start needs.
 *
 * @param text names the files and what has happened to them
 */
public record LostFiles(Stage stage, String text) {
    public static final LostFiles NONE = new LostFiles(Stage.NONE, "");

    /** How the repair stands. */
    public enum Stage {
        NONE,
        /** The node is writing its state anew. */
        REWRITING,
        /** That keeps failing. */
        STUCK,
        /** That fails until the history is compacted, so the node must go on taking entries. */
        NEEDS_COMPACTION,
        /** The directory or its identity is gone. The node takes no part in its cluster. */
        DIRECTORY,
        /** The same, until the directory is moved back. */
        MOVED,
        /** The same, until the node has the permission to use it again. */
        DENIED;

        public boolean lacksDirectory() {
            return this == DIRECTORY || this == MOVED || this == DENIED;
        }
    }

    /** Returns whether the node's memory has data that it cannot store. */
    public boolean isBeyondRepair() {
        return stage != Stage.NONE && stage != Stage.REWRITING;
    }

    /** Is told, on the event loop, what becomes of a node's files. */
    public interface Listener {
        Listener NONE = new Listener() {};

        default void changed(LostFiles lost) {}

        /** See {@link io.raftd.node.port.FileCheck#strays}. */
        default void setAside(List<String> strays) {}
    }
}
