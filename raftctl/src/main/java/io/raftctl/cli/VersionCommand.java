package io.raftctl.cli;

import io.raftd.files.Build;

import org.jspecify.annotations.Nullable;

/** Implements {@code raftctl version}, which prints the version of this program. */
public final class VersionCommand extends Verb {
    public VersionCommand() {
        super(Effect.READS_LOCAL, """
                Print the version
                raftctl --version and raftctl -V do the same.
                $ raftctl version
                $ raftctl version -o json
                """);
    }

    @Override
    protected void run() {
        String version = current();
        String java = Runtime.version().toString();
        print(
                "raftctl " + Build.describe(version),
                json -> json.put("version", version)
                        .put("commit", Build.commit())
                        .put("java", java));
    }

    /** Returns the version from the jar's manifest, or "unpackaged" outside a jar. */
    public static String current() {
        @Nullable String version = VersionCommand.class.getPackage().getImplementationVersion();
        return version == null ? "unpackaged" : version;
    }
}
