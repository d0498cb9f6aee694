package io.raftd.storage.file;

import io.raftd.node.port.StorageFailure;
import io.raftd.text.Advice;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A problem found in a file of a data directory, such as a torn write or a checksum mismatch. This
 * record also builds the error message that tells the operator how to recover.
 *
 * @param file the file's name within the directory
 * @param offset the byte offset in the file
 * @param sealed whether the file is complete and never changes again. Only a sealed file may be
 *     restored from a backup. Any other file may have gained acknowledged data after the backup was
 *     taken.
 * @param inRecord the damaged record of the log, or null if the defect is elsewhere
 */
public record Defect(
        Kind kind,
        String file,
        long offset,
        String reason,
        boolean sealed,
        @Nullable InRecord inRecord) {
    /** The advice for a node whose data cannot be fetched from the other nodes. */
    public static final Step WITHOUT_QUORUM = Step.note(
                    "if the other voters have no quorum, keep this data and run:")
            .command("recover", "survey", StorageFailure.DATA_DIR);

    /** The advice for a node that the cluster has removed. */
    public static final List<Step> REJOIN = List.of(
            Step.of("to add it again, empty the data directory and start the node with --join"),
            Step.run("member", "add", "ID", "HOST:PORT"));

    private static final Step GOOD_COPY = Step.note("or restore the file from a good copy");
    private static final Step NO_COPY = Step.note(
            "never restore an older file or directory: it would lack acknowledged writes");

    /**
     * The advice for a node that must be replaced. The operator should move the directory rather
     * than delete it, because the directory may hold the last copy of the data.
     */
    public static final Step REPLACE = Step.of(
                    "move all files out of the data directory, start the node, then:")
            .command("member", "replace", "ID", "ID");

    private static final Step REBUILD = Step.run("log", "rebuild", StorageFailure.DATA_DIR);

    /** The kind of problem, which decides whether the node can start. */
    public enum Kind {
        /**
         * A write interrupted by a crash. It was never acknowledged, and the next start removes it.
         */
        TORN,
        /**
         * A file left by an operation that a crash interrupted, or its end from an offset above 0.
         * The next start removes it.
         */
        LEFTOVER,
        /** Durable bytes have changed or are missing. The directory must not be used. */
        DAMAGE,
        /** The file belongs to another node or cluster. */
        FOREIGN
    }

    /** The index of a damaged record, and what is wrong with it. */
    public record InRecord(long index, String cause) {}

    public Defect(Kind kind, String file, long offset, String reason, boolean sealed) {
        this(kind, file, offset, reason, sealed, null);
    }

    /** Creates a defect. {@code sealed} is true only if the file is a snapshot. */
    public Defect(Kind kind, String file, long offset, String reason) {
        this(kind, file, offset, reason, file.startsWith(DirectoryLayout.SNAPSHOTS + "/"));
    }

    public static Defect damage(String file, long offset, String reason) {
        return new Defect(Kind.DAMAGE, file, offset, reason);
    }

    /** Returns a defect for damage in a log segment other than the newest. */
    public static Defect damageOfSealed(String file, long offset, String reason) {
        return new Defect(Kind.DAMAGE, file, offset, reason, true);
    }

    /** Returns a copy that names the damaged record. */
    public Defect in(long index, String cause) {
        return new Defect(kind, file, offset, reason, sealed, new InRecord(index, cause));
    }

    /** Returns the failure that stops the node, including advice on how to recover. */
    public StorageFailure failure() {
        return new StorageFailure(
                kind == Kind.FOREIGN ? StorageFailure.Kind.FOREIGN : StorageFailure.Kind.CORRUPT,
                new Advice(toString(), steps()),
                null);
    }

    /** Returns whether the remedy is to fetch the log again. */
    public boolean callsForRebuild() {
        return kind != Kind.FOREIGN && !isArchived() && !isMisnamed() && canBeRebuilt();
    }

    private List<Step> steps() {
        if (kind == Kind.FOREIGN) {
            return Steps.prose("start the node on its own data directory, or on an empty one");
        }
        if (isArchived()) {
            return Steps.prose(
                    "use another node's archive instead",
                    "this node can keep running without the damaged file");
        }
        if (isMisnamed()) {
            return Steps.prose(
                    "move the file out of the data directory",
                    "if it is a renamed log segment, restore its original name instead");
        }
        return List.of(
                canBeRebuilt() ? REBUILD : REPLACE, sealed ? GOOD_COPY : NO_COPY, WITHOUT_QUORUM);
    }

    private boolean isArchived() {
        return file.startsWith(ArchivedFiles.DIRECTORY + "/");
    }

    /** Returns whether the file is in the log directory but is not named like a segment. */
    private boolean isMisnamed() {
        String log = DirectoryLayout.LOG + "/";
        return file.startsWith(log)
                && DirectoryLayout.firstIndexOfSegment(file.substring(log.length())) == 0;
    }

    /**
     * Returns whether other nodes can supply the lost data. They can supply only the log and
     * snapshots.
     */
    public boolean canBeRebuilt() {
        return file.startsWith(DirectoryLayout.LOG) || file.startsWith(DirectoryLayout.SNAPSHOTS);
    }

    @Override
    public String toString() {
        return file + ": offset " + offset + ": " + reason;
    }
}
