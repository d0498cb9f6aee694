package io.raftctl.keys.kv;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Option;
import io.raftctl.cli.Syntax;
import io.raftd.text.Step;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The option {@code --snapshot}, with which a verb reads a backup in place of the cluster. */
final class SnapshotOption {
    static final String HELP =
            "With --snapshot, the command reads a backup and contacts no node. It verifies the"
                    + " whole file, and exits with code 9 if the file is damaged.";

    private final Option<Path> path;

    SnapshotOption(Syntax syntax) {
        path = syntax.path("--snapshot FILE", """
                read this backup file; DIR/ reads the newest intact backup in DIR, and - reads stdin
                """).offline();
    }

    /** Returns the backup's path, or null to read the cluster. */
    @Nullable
    Path path() {
        return path.get();
    }

    /** Rejects the options that have a meaning only in a cluster. */
    void checkAbsent(boolean stale, @Nullable Long at) {
        if (path.get() != null && stale) {
            throw Failure.usage("--stale cannot be used with --snapshot")
                    .withNext("omit --stale; a backup is read without contacting a node");
        }
        if (path.get() != null && at != null) {
            throw Failure.usage("--at " + at + " cannot be used with --snapshot")
                    .withNext(
                            Step.of("omit --at; a backup can be read only at the revision at which"
                                    + " it was taken"),
                            Step.note("to save a backup of an earlier point in time:")
                                    .command("snapshot", "save", "FILE", "--before", "INDEX"));
        }
    }

    /** Returns the words that repeat this option in a suggested command. */
    List<String> words() {
        return path.get() == null ? List.of() : List.of("--snapshot", path.get().toString());
    }
}
