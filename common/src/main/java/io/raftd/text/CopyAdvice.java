package io.raftd.text;

/** What raftd and raftctl say of a second process on a copy of a member's data directory. */
public final class CopyAdvice {
    private CopyAdvice() {}

    public static Advice of(String id, String original) {
        return Advice.of(
                "this " + id + " is a copy of the node that runs at " + original,
                "to make it a cluster of its own, stop all copies, and run on one:",
                "raftctl snapshot save copy.snap --data-dir DIR",
                "raftctl snapshot restore copy.snap --data-dir NEW --id " + id
                        + " --listen HOST:PORT",
                "to move " + id + " instead, stop both, and go on with the one that has the newer"
                        + " writes: raftctl log show --data-dir DIR");
    }
}
