package io.raftctl.house;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftctl.house.Checkout.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the real build produced usable ahead-of-time (AOT) caches for the Java version that
 * the launcher scripts select. No other test would notice a missing cache, because its only effect
 * is a slower start.
 */
class PublicationIT {
    /** The first Java version that can store method profiles in an AOT cache. */
    private static final int FIRST_AOT_VERSION = 25;

    private static final String PRINT_JAVA_VERSION =
            ". common/bin/launch.sh; find_java java && echo $major";

    /**
     * Makes the JVM exit if it cannot use the cache, for example because the class path or flags
     * differ.
     */
    private static final String REQUIRE_CACHE = "-XX:AOTMode=on";

    @TempDir
    private Path temp;

    private int java;

    @BeforeEach
    void assumeJavaSupportsCaches() throws Exception {
        Outcome asked =
                run("sh", "-c", "program=test root=$PWD operator_flags=; " + PRINT_JAVA_VERSION);
        java = Integer.parseInt(asked.out().strip());
        assumeTrue(
                java >= FIRST_AOT_VERSION, "the launchers take Java " + java + ", not 25 or newer");
    }

    @Test
    void buildCreatesAllThreeCaches() throws Exception {
        Path stage = Sources.ROOT.resolve("raftctl/target/stage");
        for (String name : new String[] {"raftctl", "raftctl-kv", "raftd"}) {
            assertThat(stage.resolve(name + "." + java + ".aot"))
                    .as("the cache that the training run in raftctl/src/build/publish creates")
                    .isNotEmptyFile();
        }
    }

    @Test
    void theProgramsStartFromTheirCaches() throws Exception {
        Outcome ctl =
                run("env", "RAFTCTL_JAVA_OPTS=" + REQUIRE_CACHE, "raftctl/bin/raftctl", "version");
        assertThat(ctl.exit()).as("%s", ctl).isZero();
        Outcome kv = run(
                "env", "RAFTCTL_JAVA_OPTS=" + REQUIRE_CACHE, "raftctl/bin/raftctl", "kv", "--help");
        assertThat(kv.exit()).as("%s", kv).isZero();
        Outcome daemon =
                run("env", "RAFTD_JAVA_OPTS=" + REQUIRE_CACHE, "raftd/bin/raftd", "--version");
        assertThat(daemon.exit()).as("%s", daemon).isZero();
    }

    private Outcome run(String... command) throws IOException, InterruptedException {
        Path out = temp.resolve("out");
        Path err = temp.resolve("err");
        Process process = new ProcessBuilder(command)
                .directory(Sources.ROOT.toFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        return new Checkout.Running(process, out, err).outcome();
    }
}
