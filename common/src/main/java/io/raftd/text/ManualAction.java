package io.raftd.text;

/** Something that a {@link Step} asks an operator to do to nodes, outside raftctl. */
public enum ManualAction {
    /** Start raftd on the node's own data directory, after ending it if it hangs. */
    START,
    /** Start raftd on an empty data directory, so that the node waits to join. */
    START_EMPTY,

    STOP,
    /** Stop raftd, run {@code raftctl log rebuild} on its data directory, and start it again. */
    REBUILD_LOG,
    FREE_DISK,
    /** Repair a disk that is slow or fails. */
    MEND_DISK,
    /** Repair the network between the nodes, or around the node if there is only one. */
    MEND_LINK,
    /** Restart raftd with a larger heap. */
    ADD_MEMORY,
    SET_CLOCK,
    /** Form a new cluster from the surviving data, because the quorum is lost for good. */
    RECOVER
}
