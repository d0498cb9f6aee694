package io.raftctl.house;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests when the launcher scripts create start-up archives (the JVM's ahead-of-time caches), and
 * which archives the scripts use. The tests run a fake {@code java}.
 */
@Tag("launchers")
class ArchivesIT {
    private static final String CTL = "raftctl/bin/raftctl";
    private static final String DAEMON = "raftd/bin/raftd";
    private static final String FLAG = "-XX:AOTCache=";

    /**
     * A fake {@code java}. If it is asked for an archive, it writes its arguments into that file.
     * Otherwise it prints its first flag.
     */
    private static final String JAVA = """
            case $1 in
            -XX:AOTCacheOutput=*) echo "$*" >"${1#*=}" ;;
            *) echo "$1" ;;
            esac""";

    @TempDir
    private Path machine;

    private Checkout checkout;
    private Path cache;

    @BeforeEach
    void build() throws Exception {
        cache = machine.resolve(".cache/raftd");
        checkout = new Checkout(machine)
                .with("HOME", machine)
                .having("cat", "cp", "cut", "mv", "tr")
                .having("id", "sha256sum", "tail", "touch");
        checkout.java("jvm/builder", "25.0.1", JAVA);
        Files.createFile(machine.resolve("a.jar"));
        publish("false");
    }

    private void publish(String skipTraining) {
        String jar = machine.resolve("a.jar").toString();
        checkout.with("SKIP_TRAINING", skipTraining);
        assertThat(checkout.run("raftctl/src/build/publish", jar, jar).exit()).isZero();
    }

    @Test
    void javaThatBuiltUsesTheBuildsArchives() throws Exception {
        assertThat(checkout.run(CTL).out()).startsWith(FLAG + checkout.root);
    }

    @Test
    void fullBuildAddsTheArchiveThatTheLaunchersBuildLeftOut() throws Exception {
        publishWithoutTheDaemonsArchive();
        publish("false");
        assertThat(checkout.run(DAEMON).out()).startsWith(FLAG + checkout.root);
    }

    @Test
    void usersCacheHasTheArchiveThatTheLaunchersBuildLeftOut() throws Exception {
        publishWithoutTheDaemonsArchive();
        assertThat(checkout.run("common/bin/cache", cache.toString()).exit()).isZero();
        assertThat(checkout.run(DAEMON).out()).startsWith(FLAG + cache);
    }

    private void publishWithoutTheDaemonsArchive() throws Exception {
        Files.writeString(machine.resolve("a.jar"), "another build");
        publish("raftd");
        assertThat(checkout.run(CTL).out()).startsWith(FLAG + checkout.root);
        assertThat(checkout.run(DAEMON).out()).isNotEmpty().doesNotContain(FLAG);
    }

    @Test
    void anotherJavaGetsItsArchivesOnlyOnRequest() throws Exception {
        checkout.java("jvm/other", "26", JAVA);

        assertUserCreatesArchives();
    }

    @Test
    void upgradedJavaGetsNewArchives() throws Exception {
        Files.setLastModifiedTime(machine.resolve("jvm/builder/bin/java"), FileTime.fromMillis(0));

        assertUserCreatesArchives();
    }

    @Test
    void archivesOfARemovedJavaAreDeleted() throws Exception {
        Path removed = checkout.java("jvm/removed", "26", JAVA);
        Path outdated = createForAllUsers();
        Files.delete(removed.resolve("bin/java"));
        checkout.java("jvm/kept", "27", JAVA);
        Path kept = createForAllUsers();
        checkout.java("jvm/newest", "28", JAVA);

        assertThat(createForAllUsers()).exists().isNotEqualTo(kept);
        assertThat(kept).exists();
        assertThat(outdated).doesNotExist();
    }

    @Test
    void rootLoadsNoArchiveFromAnotherUsersHome() throws Exception {
        assumeTrue(Files.getAttribute(machine, "unix:uid").equals(0), "only root can chown");
        checkout.java("jvm/other", "26", JAVA);
        assertUserCreatesArchives();

        Files.setAttribute(machine, "unix:uid", 65534);

        assertThat(checkout.run(CTL).out()).isNotEmpty().doesNotContain(FLAG);
    }

    @Test
    void rootTrainsInANetworkOfItsOwn() throws Exception {
        Ended trial =
                Subprocess.of("sh", "-c", "unshare --net ip link set lo up").run();
        assumeTrue(trial.exit() == 0, "needs root, unshare and ip");
        checkout.tool("unshare", "PATH='" + System.getenv("PATH") + "' exec unshare \"$@\"");
        Path networks = recordNetworksOfNodes();

        assertThat(createForAllUsers()).exists();

        assertThat(Files.readAllLines(networks))
                .isNotEmpty()
                .doesNotContain(
                        Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString());
    }

    @Test
    void rootStartsNoNodeThatOthersCouldReach() throws Exception {
        checkout.tool("id", "echo 0");
        checkout.tool("unshare", "exit 1");
        Path networks = recordNetworksOfNodes();

        assertThat(createForAllUsers()).exists();

        assertThat(networks).doesNotExist();
    }

    @Test
    void cachesHoldNoCodeForThisProcessor() throws Exception {
        checkout.java("jvm/other", "26", JAVA);

        assertThat(checkout.run("common/bin/cache", cache.toString()).exit()).isZero();

        for (String program : List.of(CTL, DAEMON)) {
            assertThat(Path.of(checkout.run(program).out().strip().substring(FLAG.length())))
                    .content()
                    .containsSubsequence(
                            "+UnlockDiagnostic", "-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching");
        }
    }

    /**
     * Installs a newer fake Java. When this Java is asked to run a node, it appends its network
     * namespace to a file. Returns that file.
     */
    private Path recordNetworksOfNodes() throws Exception {
        String note = "case $* in *--listen*) readlink /proc/self/ns/net >>~/networks ;; esac\n";
        checkout.java("jvm/other", "26", note + JAVA);
        return machine.resolve("networks");
    }

    private Path createForAllUsers() throws Exception {
        assertThat(checkout.run("common/bin/cache", machine + "/cache/raftd"))
                .isEqualTo(new Ended(
                        0,
                        "",
                        "raftd: creating the start-up archives; this can take two minutes\n"));
        return Path.of(checkout.run(DAEMON).out().strip().substring(FLAG.length()));
    }

    private void assertUserCreatesArchives() throws Exception {
        Ended first = checkout.run(CTL);
        assertThat(first.out()).isNotEmpty().doesNotContain(FLAG);
        assertThat(first.err()).isEmpty();
        assertThat(cache).doesNotExist();

        assertThat(checkout.run("common/bin/cache", cache.toString()).exit()).isZero();

        assertThat(cache.resolve("training.tmp")).doesNotExist();
        assertThat(checkout.run(DAEMON).out()).startsWith(FLAG + cache);
        assertThat(checkout.run(CTL).out()).startsWith(FLAG + cache);
    }
}
