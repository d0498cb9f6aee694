package io.raftctl.cli;

import io.raftd.files.Build;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Implements {@code raftctl version}, which prints the version of this program. */
public final class VersionCommand extends Verb implements Callable<Integer> {
    @Override
    public void describe(Syntax syntax) {
        syntax.about("Print the version", "raftctl --version and raftctl -V do the same.");
        syntax.examples("raftctl version", "raftctl version -o json");
    }

    @Override
    public Integer call() {
        String version = current();
        String java = Runtime.version().toString();
        globals()
                .output()
                .print(
                        "raftctl " + Build.describe(version),
                        json -> json.put("version", version)
                                .put("commit", Build.commit())
                                .put("java", java));
        return 0;
    }

    /** Returns the version from the jar's manifest, or "unpackaged" outside a jar. */
    public static String current() {
        @Nullable String version = VersionCommand.class.getPackage().getImplementationVersion();
        return version == null ? "unpackaged" : version;
    }
}
