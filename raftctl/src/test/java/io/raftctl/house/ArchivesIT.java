package io.raftctl.house;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    void checkoutCreatesArchivesForAnotherJavaOnlyOnRequest() throws Exception {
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
    void rootLoadsNoArchiveOfAnotherUserFromItsOwnCache() throws Exception {
        assumeTrue(Files.getAttribute(machine, "unix:uid").equals(0), "only root can chown");
        checkout.java("jvm/other", "26", JAVA);
        assertUserCreatesArchives();

        Files.setAttribute(archiveOf(CTL), "unix:uid", 65534);

        assertThat(checkout.run(CTL).out()).isNotEmpty().doesNotContain(FLAG);
    }

    @Test
    void archiveThatWasWrittenToIsIgnoredAndReplaced() throws Exception {
        Path archive = archiveOf(CTL);
        Files.writeString(archive, "damage");
        // A file system may keep only whole seconds.
        Files.setLastModifiedTime(archive, FileTime.from(Instant.now().plusSeconds(2)));

        assertThat(checkout.run(CTL).out()).isNotEmpty().doesNotContain(FLAG);
        publish("false");
        assertThat(archiveOf(CTL)).content().doesNotContain("damage");
    }

    @Test
    void firstCommandsOfAPackageCreateOneArchiveWithoutWaitingForIt() throws Exception {
        String raftctl = unpack();
        Path gate = checkout.gate();
        checkout.java("jvm/other", "26", """
                case $1 in -XX:AOTCacheOutput=*)
                    echo "${RAFTCTL_PASSWORD-no password}" >>'%s/trainings'
                    read -r _ <'%s' ;;
                esac
                %s""".formatted(machine, gate, JAVA));
        checkout.having("cat").with("RAFTCTL_PASSWORD", "secret");
        checkout.having("bash")
                .tool("both", "bash -c '{ \"$0\" & \"$0\"; } 2>&1 3>&1 200>&1 | cat' \"$1\"");

        Ended first = checkout.run(machine + "/bin/both", raftctl);

        assertThat(first.out()).hasLineCount(2).doesNotContain(FLAG);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Files.exists(machine.resolve("trainings")));
        Files.writeString(gate, "\n");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Files.notExists(cache.resolve("training.log")));
        assertThat(archiveOf(raftctl)).startsWith(cache).isNotEmptyFile();
        assertThat(machine.resolve("trainings")).hasContent("no password");
    }

    @Test
    void requestWaitsForAnotherTraining() throws Exception {
        checkout.java("jvm/other", "26", JAVA);
        Path lock = Files.createDirectories(cache).resolve("training.pid");
        Files.createSymbolicLink(lock, Path.of("" + ProcessHandle.current().pid()));
        checkout.tool("sleep", "rm -f '" + lock + "'");

        Ended ended = checkout.run("common/bin/cache", cache.toString());

        assertThat(ended.err()).contains("waiting for another process");
        assertThat(archiveOf(DAEMON)).startsWith(cache);
    }

    @Test
    void packageRepeatsNoFailedTrainingOnTheSameDay() throws Exception {
        String raftctl = unpack();
        Path log = Files.createDirectories(cache).resolve("training.log");
        Files.writeString(log, "the disk is full");

        assertThat(checkout.run(raftctl).exit()).isZero();

        assertThat(log).hasContent("the disk is full");
    }

    @ParameterizedTest
    @ValueSource(strings = {"no home", "little memory", "own archive", "another user's cache"})
    void packageCreatesNoArchiveWith(String obstacle) throws Exception {
        String raftctl = unpack();
        switch (obstacle) {
            case "no home" -> checkout.with("HOME", "");
            case "little memory" ->
                Files.writeString(machine.resolve("meminfo"), "MemTotal: 1000000 kB\n");
            case "own archive" -> checkout.with("RAFTCTL_JAVA_OPTS", "-Xshare:auto");
            default -> {
                assumeTrue(
                        Files.getAttribute(machine, "unix:uid").equals(0), "only root can chown");
                Files.setAttribute(machine, "unix:uid", 65534);
                checkout.with("XDG_CACHE_HOME", machine.resolve(".cache"));
            }
        }

        Ended ended = checkout.run(raftctl);

        assertThat(ended.exit()).isZero();
        assertThat(ended.err()).isEmpty();
        assertThat(cache).doesNotExist();
    }

    /** Lays out the build like a tar.gz without Java, and returns the path of its raftctl. */
    private String unpack() throws Exception {
        Subprocess.of("sh", "-ec", """
                mkdir -p ../package/bin
                cp -R raftctl/target/stage/lib raftctl/target/stage/digest ../package
                cp -R common/bin ../package/libexec
                cp raftctl/bin/raftctl ../package/bin""").in(checkout.root).succeed();
        Files.writeString(machine.resolve("meminfo"), "MemTotal: 8000000 kB\n");
        Files.createFile(machine.resolve("cgroup"));
        checkout.having("env", "find", "nice");
        return machine + "/package/bin/raftctl";
    }

    private Path archiveOf(String program) {
        return Path.of(checkout.run(program).out().strip().substring(FLAG.length()));
    }

    @ParameterizedTest
    @CsvSource({"0, --net", "1000, --map-root-user --net"})
    void userTrainsInANetworkOfItsOwn(int user, String options) throws Exception {
        Ended trial = Subprocess.of("sh", "-c", "unshare " + options + " ip link set lo up")
                .run();
        assumeTrue(trial.exit() == 0, "needs ip, and the right to unshare " + options);
        checkout.tool("id", "echo " + user);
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
    void nodesThatOthersCouldReachRequireTls() throws Exception {
        checkout.tool("id", "echo 1000");
        checkout.tool("unshare", "exit 1");
        checkout.java(
                "jvm/other", "26", "case $* in *--listen*) echo \"$*\" >>~/nodes ;; esac\n" + JAVA);

        assertThat(createForAllUsers()).exists();

        assertThat(machine.resolve("nodes")).content().contains("--tls").doesNotContain("plain");
    }

    @Test
    void archiveInAHomeDirectoryIsChecksummed() throws Exception {
        checkout.java(
                "jvm/other",
                "26",
                "case $* in *+VerifySharedSpaces*) echo checked; exit; esac\n" + JAVA);
        assertThat(checkout.run("common/bin/cache", cache.toString()).exit()).isZero();

        assertThat(checkout.run(CTL).out()).startsWith("checked");
    }

    @Test
    void cachesHoldNoCodeForThisProcessor() throws Exception {
        checkout.java("jvm/other", "26", JAVA);

        assertThat(checkout.run("common/bin/cache", cache.toString()).exit()).isZero();

        for (String program : List.of(CTL, DAEMON)) {
            assertThat(archiveOf(program))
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
        return archiveOf(DAEMON);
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
