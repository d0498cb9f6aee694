package io.raftctl.kv;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftd.text.Step;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The option {@code --snapshot}, with which a verb reads a backup in place of the cluster. */
final class SnapshotOption implements Consumer<Path> {
    static final String HELP = "With --snapshot, the command reads a backup and contacts no node."
            + " It verifies the whole file, and exits with code 9 if that is damaged.";

    private @Nullable Path path;

    void describe(Syntax syntax) {
        syntax.option("--snapshot")
                .label("FILE")
                .about("read a backup: a file, DIR/ for its newest intact one, or - for stdin")
                .takes(Path.class, this);
    }

    /** Receives the value. A lambda would slow the start of every {@code kv get}. */
    @Override
    public void accept(Path value) {
        path = value;
    }

    /** Returns the backup's path, or null to read the cluster. */
    @Nullable
    Path path() {
        return path;
    }

    /** Rejects the options that have a meaning only in a cluster. */
    void checkAbsent(boolean stale, @Nullable Long at) {
        if (path != null && stale) {
            throw Failure.usage("--stale cannot be used with --snapshot")
                    .withNext("omit --stale; a backup is read without any node");
        }
        if (path != null && at != null) {
            throw Failure.usage("--at " + at + " cannot be used with --snapshot")
                    .withNext(
                            Step.of("omit --at; a backup is read at its own revision"),
                            Step.note("to save an earlier moment:")
                                    .command("snapshot", "save", "FILE", "--before", "INDEX"));
        }
    }

    /** Returns the words that repeat this option in a suggested command. */
    List<String> words() {
        return path == null ? List.of() : List.of("--snapshot", path.toString());
    }
}
