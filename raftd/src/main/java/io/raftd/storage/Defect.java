package io.raftd.storage;

import io.raftd.node.StorageFailure;

/**
 * A problem found in a file of a data directory, such as a torn write or a checksum mismatch. This
 * record also builds the error message that tells the operator how to recover.
 *
 * @param file the file's name within the directory
 * @param offset the byte offset in the file
 * @param sealed whether the file is complete and never changes again. Only a sealed file may be
 *     restored from a backup. Any other file may have gained acknowledged data after the backup was
 *     taken.
 */
public record Defect(Kind kind, String file, long offset, String reason, boolean sealed) {
    /**
     * The recovery advice. It says what to do if the other voters form a quorum, and what to do if
     * they do not.
     */
    private static final String ADVICE = "while the other voters are a quorum, %s; if they are"
            + " none, this may be the only copy: keep it, and run `raftctl recover survey"
            + " --data-dir` to take over what is sound";

    private static final String GOOD_COPY = "; restore the file from a good copy; or, ";
    private static final String NO_COPY =
            "; never put an older copy back, it lacks what this node has acknowledged";

    /**
     * Advises moving the directory, not deleting it, because it may hold the last copy of the data.
     */
    static final String REPLACE = "move the data directory away, start the node again and run"
            + " `raftctl member replace`";

    private static final String REBUILD =
            "run `raftctl log rebuild --data-dir` and start the node again";

    /** The kind of problem, which decides whether the node can start. */
    public enum Kind {
        /**
         * A write interrupted by a crash. It was never acknowledged, and the next start removes it.
         */
        TORN,
        /** A file left by an operation that a crash interrupted. The next start removes it. */
        LEFTOVER,
        /** Durable bytes have changed or are missing. The directory must not be used. */
        DAMAGE,
        /** The file belongs to another node or cluster. */
        FOREIGN
    }

    /** Creates a defect. {@code sealed} is true only if the file is a snapshot. */
    Defect(Kind kind, String file, long offset, String reason) {
        this(kind, file, offset, reason, file.startsWith(SnapshotDirectory.DIRECTORY + "/"));
    }

    static Defect damage(String file, long offset, String reason) {
        return new Defect(Kind.DAMAGE, file, offset, reason);
    }

    /** Returns a defect for damage in a log segment other than the newest. */
    static Defect damageOfSealed(String file, long offset, String reason) {
        return new Defect(Kind.DAMAGE, file, offset, reason, true);
    }

    /** Returns the failure that stops the node, including advice on how to recover. */
    public StorageFailure failure() {
        if (kind == Kind.FOREIGN) {
            return new StorageFailure(
                    StorageFailure.Kind.FOREIGN,
                    this + "; start the node on its own data directory, or on an empty one");
        }
        return new StorageFailure(StorageFailure.Kind.CORRUPT, this + advice());
    }

    private String advice() {
        if (isMisnamed()) {
            return "; if it is a segment that was renamed, give it its name back; otherwise move it"
                    + " out of the data directory";
        }
        String advice = ADVICE.formatted(canBeRebuilt() ? REBUILD : REPLACE);
        return sealed ? GOOD_COPY + advice : "; " + advice + NO_COPY;
    }

    /** Returns whether the file is in the log directory but is not named like a segment. */
    private boolean isMisnamed() {
        String log = SegmentedLog.DIRECTORY + "/";
        return file.startsWith(log) && SegmentHeader.firstIndex(file.substring(log.length())) == 0;
    }

    /**
     * Returns whether other nodes can supply the lost data. This holds for the log and snapshots.
     */
    boolean canBeRebuilt() {
        return file.startsWith(SegmentedLog.DIRECTORY)
                || file.startsWith(SnapshotDirectory.DIRECTORY);
    }

    @Override
    public String toString() {
        return file + ": offset " + offset + ": " + reason;
    }
}
