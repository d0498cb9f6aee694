package io.raftd.node.port;

import io.raftd.raft.model.Snapshot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a running node has found of the files that its next start needs.
 *
 * @param losses for each lost file that is not yet written anew, its name and what has happened to
 *     it
 * @param lostSnapshot the newest snapshot if its file is among them, otherwise null
 * @param strays the files that were moved out of the log's directory, because a start would refuse
 *     them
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

    /** What the directory needs next. */
    public enum Verdict {
        INTACT,
        /** Writes can go on, but a start needs a new snapshot that reaches the log. */
        NEEDS_SNAPSHOT,
        /** Nothing can be read or stored before {@link Storage#rewrite}. */
        NEEDS_REWRITE,
        /** The directory or its identity is gone, so nothing may be written there. */
        DIRECTORY_LOST,
        /** The same, but the directory is whole in another place. */
        DIRECTORY_MOVED,
        /** The same, but only the permission to use the directory is missing. */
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
