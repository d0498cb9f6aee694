package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.testing.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that the training run of {@code common/bin/train.sh} covers the everyday verbs. */
class StartUpCacheIT {
    /** A verb that the training run omits loads 100 to 800 classes from outside the cache. */
    private static final int MOST_UNCACHED = 70;

    /** Is in the name of each class that the JVM generates. */
    private static final String GENERATED = "/0x";

    @RegisterExtension
    private final OperatedCluster daemons = new OperatedCluster();

    @Test
    void verbsOfTheTourLoadTheirClassesFromTheCache() throws IOException {
        daemons.bootstrap(2);
        daemons.join("n3");
        daemons.awaitHealthy();
        Path backup = daemons.directory().resolve("backup.snap");
        for (String verb : List.of(
                "wait healthy",
                "kv put greeting hello",
                "member add n3 " + daemons.address(3),
                "leader transfer n1",
                "status",
                "doctor",
                "dashboard --once",
                "elections",
                "log show",
                "snapshot take",
                "snapshot install n2 --force",
                "snapshot save " + backup,
                "kv del greeting",
                "snapshot restore " + backup + " --yes",
                "kv get greeting",
                "member remove n3 --yes")) {
            assertThat(uncachedClasses(verb)).as(verb).hasSizeLessThanOrEqualTo(MOST_UNCACHED);
        }
    }

    /**
     * Each class costs up to a few milliseconds. The limits leave a little space above today's
     * numbers. {@code -Djava.lang.invoke.MethodHandle.TRACE_METHOD_LINKAGE=true} shows which code
     * makes the JVM generate a class.
     */
    @Test
    void everydayVerbsGenerateFewClassesAndLoadHardlyAnyFromJars() throws IOException {
        daemons.bootstrap(1);
        daemons.awaitHealthy();
        classesOutsideTheCache("kv put greeting hello");

        assertThat(classesOutsideTheCache("kv get greeting"))
                .noneMatch(line -> line.contains(GENERATED) || line.contains(".jar"))
                .hasSizeLessThanOrEqualTo(6);
        assertThat(classesOutsideTheCache("status")).hasSizeLessThanOrEqualTo(16);
    }

    @Test
    void versionNamesTheCacheOnlyIfJavaUsesIt() {
        assertThat(version("")).containsPattern("\nstart-up archive: /.*/raftctl.aot\n");
        assertThat(version("-Xshare:auto")).endsWith("archive: none\n");
        assertThat(version("-XX:-UseCompressedOops")).contains("none, because Java rejected /");
    }

    private String version(String flags) {
        return Launchers.raftctl(
                        Launchers.ROOT,
                        Map.of("RAFTCTL_JAVA_OPTS", flags),
                        List.of("version", "-o", "wide"))
                .out();
    }

    /** Leaves out the classes that the JVM generates, which no cache can hold. */
    private List<String> uncachedClasses(String verb) throws IOException {
        return classesOutsideTheCache(verb).stream()
                .filter(line -> !line.contains(GENERATED))
                .toList();
    }

    private List<String> classesOutsideTheCache(String verb) throws IOException {
        Path log = Files.createTempFile(daemons.directory(), "classes", ".log");
        Map<String, String> environment = new HashMap<>(daemons.environment());
        environment.put("RAFTCTL_JAVA_OPTS", "-Xlog:class+load:file=" + log + ":none:filecount=0");
        Ended ended = Launchers.raftctl(Launchers.ROOT, environment, List.of(verb.split(" ")));
        // The doctor may find a problem with this machine.
        assertThat(ended.exit()).as(ended.err()).isIn(0, verb.equals("doctor") ? 5 : 0);
        return Files.readAllLines(log).stream()
                .filter(line -> !line.contains("shared objects file"))
                .toList();
    }
}
