package io.raftctl.upgrade;

import io.raftctl.e2e.Launchers;
import io.raftctl.e2e.ProcessCluster;
import io.raftd.fixture.Releases;
import io.raftd.testing.Ended;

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

    static final Release LAST = new Release("last", Releases.last());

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
