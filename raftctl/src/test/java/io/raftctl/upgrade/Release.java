package io.raftctl.upgrade;

import io.raftctl.e2e.Launchers;
import io.raftctl.e2e.Launchers.Ended;
import io.raftctl.e2e.ProcessCluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One version of this project, checked out and built. Upgrade tests take raftd, raftctl and the
 * client library from the checkout.
 */
record Release(String name, Path checkout) {
    static final Release CURRENT = new Release("current", Launchers.ROOT);

    /** Commit dac5d5c, of feature level 1. The Maven profile {@code upgrade} builds it. */
    static final Release FIRST = built("dac5d5c", "upgrade.first");

    /** Commit 62c5fe66, of feature level 2. The same profile builds it. */
    static final Release PREVIOUS = built("62c5fe66", "upgrade.from");

    private static Release built(String name, String property) {
        Release release =
                new Release(name, Path.of(System.getProperty(property, "")).toAbsolutePath());
        if (!Files.exists(release.library())) {
            throw new IllegalStateException(
                    "-D" + property + " names no build: there is no " + release.library());
        }
        return release;
    }

    private Path library() {
        return checkout.resolve("raftctl/target/stage/lib");
    }

    /** Returns the class path of the client library and its dependencies. */
    String classPath() {
        try (Stream<Path> jars = Files.list(library())) {
            return jars.filter(jar -> jar.getFileName()
                            .toString()
                            .matches("(common|protobuf-java|jspecify)-.*\\.jar"))
                    .map(Path::toString)
                    .collect(Collectors.joining(":"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs this release's raftctl and waits for it to exit. */
    Ended ctl(ProcessCluster cluster, String... words) {
        return Launchers.raftctl(
                checkout, Map.of("RAFTCTL_ENDPOINTS", cluster.endpoints()), List.of(words));
    }

    @Override
    public String toString() {
        return name;
    }
}
