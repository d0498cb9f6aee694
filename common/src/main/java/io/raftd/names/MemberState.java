package io.raftd.names;

/** A node's place in the life cycle from bootstrap to removal. */
public enum MemberState implements Named {
    /** The node is to form a new cluster, and waits for the other initial members. */
    FORMING,
    /** The node waits for an existing cluster to admit it. */
    WAITING,
    MEMBER,
    /** The node is a member that has lost its log. It does not vote until the log is rebuilt. */
    REBUILDING,
    /** The node's log or snapshot is damaged. It waits until a leader lets it rebuild. */
    DAMAGED,
    /** The node has been removed and is inactive. Its data directory records the removal. */
    REMOVED
}
