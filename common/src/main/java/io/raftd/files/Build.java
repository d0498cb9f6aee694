package io.raftd.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The build that the launcher started. */
public final class Build {
    private Build() {}

    /** Returns the commit that was built, or null if the sources were not a git checkout. */
    public static @Nullable String commit() {
        String directory = System.getProperty("raftd.build");
        if (directory == null || !Files.exists(Path.of(directory, "commit"))) {
            return null;
        }
        try {
            return Files.readString(Path.of(directory, "commit")).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a version with the commit that was built, such as "1.0.0 (commit 0123abcd)". */
    public static String describe(String version) {
        String commit = commit();
        return commit == null ? version : version + " (commit " + commit + ")";
    }
}
