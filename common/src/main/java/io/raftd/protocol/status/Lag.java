package io.raftd.protocol.status;

/** How far a node may be behind. */
public final class Lag {
    /** The number of entries above which a node counts as lagging, unless a user says otherwise. */
    public static final long MAX_ENTRIES = 10_000;

    private Lag() {}
}
