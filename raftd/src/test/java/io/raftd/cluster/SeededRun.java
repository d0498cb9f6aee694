package io.raftd.cluster;

import io.raftd.testing.TestRun;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * One run of a randomized test, with its seed and its working directory. The directory is kept only
 * if the run fails.
 */
record SeededRun(long seed, Path directory) {
    private static final Path KEPT = Path.of("target", "hostile").toAbsolutePath();

    interface Body {
        void run(SeededRun run) throws Exception;
    }

    /** Runs the body with the seed from {@code -Dseed}, or with a random seed. */
    static void of(String name, Body body) throws IOException {
        long seed = TestRun.freshSeed();
        System.out.println(name + ": -Dseed=" + seed);
        SeededRun run = new SeededRun(seed, KEPT.resolve(name + "_" + seed));
        delete(run.directory);
        Files.createDirectories(run.directory);
        try {
            body.run(run);
        } catch (Throwable e) {
            throw new AssertionError(
                    name + ", -Dseed=" + seed + ", kept in " + run.directory + ": " + e, e);
        }
        delete(run.directory);
    }

    private static void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
