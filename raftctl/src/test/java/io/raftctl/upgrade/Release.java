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

/** The programs and the client's library of one version, built in a checkout of their own. */
record Release(String name, Path checkout) {
    static final Release TODAY = new Release("today", Launchers.ROOT);

    /** The one to upgrade from, which the profile has built. */
    static final Release BEFORE = new Release(
            "before", Path.of(System.getProperty("upgrade.from", "")).toAbsolutePath());

    static {
        if (!Files.exists(BEFORE.library())) {
            throw new IllegalStateException(
                    "-Dupgrade.from names no build: there is no " + BEFORE.library());
        }
    }

    private Path library() {
        return checkout.resolve("raftctl/target/stage/lib");
    }

    /** What a program that uses the client needs, beside its own classes. */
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

    /** Runs raftctl to its end. */
    Ended ctl(ProcessCluster cluster, String... words) {
        return Launchers.raftctl(
                checkout, Map.of("RAFTCTL_ENDPOINTS", cluster.endpoints()), List.of(words));
    }

    @Override
    public String toString() {
        return name;
    }
}
