package io.raftctl.packages;

import io.raftctl.house.Sources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Provides raftd's installation packages to tests. The packages are built once, from a fresh clone
 * of the checkout's last commit.
 */
final class BuiltPackages {
    private BuiltPackages() {}

    /** Returns the directory with the packages. */
    static Path directory() throws IOException, InterruptedException {
        String commit = Bash.in(Sources.ROOT).run("git rev-parse " + revision());
        Path clone = Sources.ROOT.resolve("raftctl/target/packages").resolve(commit);
        return Files.exists(dist(clone)) ? dist(clone) : build(clone, ":");
    }

    /** Runs the shell command {@code setup}, and then builds the packages in a new clone. */
    static Path build(Path clone, String setup) throws IOException, InterruptedException {
        Bash.in(Sources.ROOT).run("""
                %1$s
                commit=$(git rev-parse %3$s)
                rm -rf '%2$s'
                git clone -q --no-checkout . '%2$s'
                cd '%2$s'
                git checkout -q $commit
                .ci/packages
                """.formatted(setup, clone, revision()));
        return dist(clone);
    }

    private static String revision() {
        return System.getProperty("packages.commit", "HEAD");
    }

    private static Path dist(Path clone) {
        return clone.resolve("raftctl/target/dist");
    }
}
