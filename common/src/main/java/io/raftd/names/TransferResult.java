package io.raftd.names;

/** How the transfer of a leader's snapshot has ended, according to the node that received it. */
public enum TransferResult implements Named {
    /** The node has stored and loaded the snapshot. */
    INSTALLED,
    /** The node has got the snapshot's entries from the log first. */
    OVERTAKEN
}
