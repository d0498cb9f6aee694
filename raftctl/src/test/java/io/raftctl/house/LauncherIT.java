package io.raftctl.house;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.Cli;
import io.raftd.testing.Ended;
import io.raftd.testing.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ScopeType;

/**
 * Tests the launcher scripts of raftd and raftctl with a fake Java and a fake Maven. The tests
 * cover how a launcher chooses a JVM, sets up the environment, and builds the project on first use.
 */
@Tag("launchers")
class LauncherIT {
    private static final String CTL = "raftctl/bin/raftctl";
    private static final String DAEMON = "raftd/bin/raftd";

    /** A fake {@code java} that prints its own path and then its arguments, one per line. */
    private static final String PRINT_ARGS = "echo \"$0\"; for word; do echo \"$word\"; done";

    /** A fake Maven that logs its arguments and creates the files of a complete build. */
    private static final String BUILD = """
        echo "$@" >> ../maven-runs
        echo '[INFO] Building raftd 0.1.0       [3/4]'
        mkdir -p raftctl/target/run/9/lib
        echo raftd-0.1.0.jar >raftctl/target/run/9/lib/raftd.jars
        echo raftctl-0.1.0.jar >raftctl/target/run/9/lib/raftctl.jars
        ln -s run/9 raftctl/target/stage\
        """;

    @TempDir
    private Path machine;

    private Checkout checkout;

    @BeforeEach
    void copy() throws IOException {
        checkout = new Checkout(machine);
    }

    @Test
    void runsThroughSymlinkFromAnyDirectory() throws Exception {
        checkout.built();
        checkout.with("JAVA_HOME", checkout.java("home", "25.0.1", PRINT_ARGS));
        var link = Files.createSymbolicLink(machine.resolve("ctl"), checkout.root.resolve(CTL));
        var outcome = checkout.start(Path.of("/"), link, "put", "a  b", "", "*").outcome();
        assertThat(outcome.out().lines())
                .startsWith(machine.resolve("home/bin/java").toString())
                .endsWith("io.raftctl.Main", "put", "a  b", "", "*");
        assertThat(outcome.err()).isEmpty();
    }

    @Test
    void asksAVersionManagersStandInForItsJava() throws Exception {
        checkout.built();
        Path home = checkout.java("managed jdk", "25", PRINT_ARGS);
        checkout.having("sed").tool("java", "echo '    java.home = " + home + "' >&2");
        assertThat(checkout.run(CTL).out()).startsWith(home + "/bin/java\n");
    }

    @Test
    void eachProgramGetsItsOwnClassPath() throws Exception {
        checkout.built();
        checkout.java("jvm/a", "25", "echo \"$CLASSPATH\"");
        checkout.with("CLASSPATH", "/a/user's");
        var lib = checkout.root.resolve("raftctl/target/run/0123/lib");
        for (var program : List.of("raftctl", "raftd")) {
            assertThat(checkout.run(program + "/bin/" + program).out())
                    .isEqualTo("%1$s/%2$s-0.1.0.jar:%1$s/other.jar\n".formatted(lib, program));
        }
    }

    @Test
    void launcherExecsJvmInSameProcess() throws Exception {
        checkout.built();
        checkout.java("jvm/a", "25", "echo $$; exit 42");
        var running = checkout.start(DAEMON);
        var outcome = running.outcome();
        assertThat(outcome).isEqualTo(new Ended(42, running.process().pid() + "\n", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "bench put, true",
        "-e a:1 bench put, true",
        "-qe a:1 -ojson --tls=pki bench, true",
        "snapshot -q diff a, true",
        "kv get k --snapshot a, true",
        "kv scan --snapshot=a, true",
        "kv import a, true",
        "kv -q export, true",
        "undo 7, true",
        "log verify, true",
        "kv get diff, false",
        "--context bench status, false",
        "-q lock bench, false"
    })
    void onlyLongWorkGetsOptimizingCompiler(String line, boolean optimized) throws Exception {
        checkout.built();
        checkout.java("jvm/a", "25", PRINT_ARGS);

        assertThat(checkout.run(CTL, line.split(" ")).out().lines())
                .filteredOn(flag -> flag.startsWith("-XX:TieredStopAtLevel"))
                .last()
                .isEqualTo("-XX:TieredStopAtLevel=" + (optimized ? 4 : 1));
    }

    @Test
    void findsTheVerbAfterEveryGlobalOption() throws Exception {
        checkout.built();
        checkout.java("jvm/a", "25", PRINT_ARGS);
        var options = Cli.RUNNER
                .parser(new Cli().globals(), List.of("--help"))
                .getCommandSpec()
                .options();

        assertThat(options)
                .filteredOn(
                        option -> option.scopeType() == ScopeType.INHERIT && !option.usageHelp())
                .isNotEmpty()
                .allSatisfy(option -> {
                    for (String name : option.names()) {
                        String line = name + (option.arity().min() > 0 ? " value" : "") + " bench";
                        assertThat(checkout.run(CTL, line.split(" ")).out()).contains("AtLevel=4");
                    }
                });
    }

    @Test
    void savesTheCallersEnvironmentWithoutProc() throws Exception {
        checkout.built();
        checkout.java("jvm/a", "25", """
                i=1
                while printenv RAFTCTL_ENVIRON_$i; do i=$((i + 1)); done | base64 -d
                echo "signal ${_JAVA_SR_SIGNUM-unset}\"""");
        checkout.withoutProc().having("base64", "env", "printenv").with("root", "a\nb");

        assertThat(checkout.run(CTL).out().split("\0", -1))
                .contains("root=a\nb", "signal unset\n")
                .noneMatch(entry -> entry.startsWith("LC_ALL="));
    }

    @Test
    void waitsForABuildThatItMayNotSignal() throws Exception {
        checkout.java("jvm/a", "25", PRINT_ARGS);
        checkout.maven(BUILD);
        var target = Files.createDirectories(checkout.root.resolve("raftctl/target"));
        // As with another user's process, kill fails for this id, but ps knows it.
        Files.createSymbolicLink(target.resolve("build.pid"), Path.of("99999999"));
        checkout.tool("ps", "[ \"$*\" = '-p 99999999' ]");
        checkout.tool("sleep", "rm raftctl/target/build.pid");

        assertThat(checkout.run(CTL).err()).containsSubsequence("waiting for it", "building now");
    }

    @Test
    void doesNotWaitForALockThatItCannotCreate() throws Exception {
        checkout.java("jvm/a", "25", PRINT_ARGS);
        checkout.maven(BUILD);
        checkout.tool("ln", "exit 1");
        checkout.tool("sleep", "kill $PPID");

        assertRefused(checkout.run(CTL), "no symbolic link can be created");
    }

    @Test
    void killedBuildDoesNotBlockTheNext() throws Exception {
        checkout.java("jvm/a", "25", PRINT_ARGS);
        checkout.maven("kill -9 $(readlink raftctl/target/build.pid)");
        assertThat(checkout.run(CTL).exit()).isEqualTo(137);

        checkout.maven(BUILD);

        assertThat(checkout.run(CTL).exit()).isZero();
        assertThat(checkout.root.resolve("raftctl/target"))
                .isDirectoryNotContaining("glob:**/build.pid*");
    }

    @ParameterizedTest
    @ValueSource(strings = {CTL, DAEMON})
    void laterArgumentsChangeNothingAboutTheJvm(String program) throws Exception {
        checkout.built();
        checkout.java("jvm/a", "25", "echo \"$CLASSPATH\"; " + PRINT_ARGS);
        String[] words = "x kv bench lock import etcd shell --tls pki --config f".split(" ");

        assertThat(checkout.run(program, words).out())
                .isEqualTo(checkout.run(program).out() + String.join("\n", words) + "\n");
    }

    @Test
    void flagsOfAnAotCacheComeOnlyWithIt() throws Exception {
        checkout.built();
        checkout.java("jvm/a", "25.0.1", PRINT_ARGS);
        assertThat(checkout.run(DAEMON).out())
                .contains("io.raftd.Main")
                .doesNotContain("-XX:AOTCache=", "--sun-misc-unsafe");
        Files.createFile(checkout.root.resolve("raftctl/target/run/0123/raftd.aot"));
        assertThat(checkout.run(DAEMON).out()).contains("-XX:AOTCache=", "--sun-misc-unsafe");
    }

    @Test
    void prefersJavaHome() throws Exception {
        checkout.built();
        checkout.java("jvm/newer", "99", PRINT_ARGS);
        checkout.with("JAVA_HOME", checkout.java("home", "25", PRINT_ARGS));
        assertThat(checkout.run(CTL).out()).startsWith(machine + "/home/bin/java\n");
    }

    @Test
    void usesNewestJavaIfJavaHomeIsTooOld() throws Exception {
        checkout.built();
        checkout.java("jvm/a", "9.0.4", PRINT_ARGS);
        checkout.java("jvm/b", "26.0.2", PRINT_ARGS);
        checkout.java("jvm/c", "25.0.15", PRINT_ARGS);
        checkout.with("JAVA_HOME", checkout.java("home", "1.8.0_402", PRINT_ARGS));
        assertThat(checkout.run(CTL).out()).startsWith(machine + "/jvm/b/bin/java\n");
        var onPath = checkout.java("elsewhere", "27-ea", PRINT_ARGS);
        Files.createSymbolicLink(machine.resolve("bin/java"), onPath.resolve("bin/java"));
        assertThat(checkout.run(CTL).out()).startsWith(onPath + "/bin/java\n");
    }

    @Test
    void reportsMissingJava() throws Exception {
        checkout.built();
        checkout.java("jvm/old", "24.0.2", PRINT_ARGS);
        for (var program : List.of(CTL, DAEMON)) {
            var outcome = checkout.run(program);
            assertThat(outcome.exit()).isEqualTo(2);
            assertThat(outcome.err()).contains("no Java 25 or newer", "JAVA_HOME");
        }
    }

    @Test
    void detectsTerminalForEachStream() throws Exception {
        checkout.built();
        checkout.java("jvm/a", "25", "echo $RAFTCTL_STDOUT_TTY$RAFTCTL_STDERR_TTY");
        assertThat(checkout.run(CTL).out()).isEqualTo("00\n");
        checkout.having("script").with("SHELL", "/bin/sh");
        assertThat(onTerminal(CTL)).isEqualTo("11");
        assertThat(onTerminal(CTL + " 2>err")).isEqualTo("10");
        assertThat(onTerminal(CTL + " | tee out")).isEqualTo("01");
    }

    private String onTerminal(String line) throws Exception {
        return checkout.start(
                        checkout.root, machine.resolve("bin/script"), "-qec", line, "/dev/null")
                .outcome()
                .out()
                .strip();
    }

    @Test
    void setsUtf8LocaleAndExportsOriginalLocale() throws Exception {
        checkout.built();
        checkout.java("jvm/a", "25", "echo \"$LC_ALL $RAFTCTL_LOCALE $LANGUAGE\"");
        assertThat(checkout.run(DAEMON).out()).isEqualTo("C.UTF-8  C\n");
        checkout.with("LANG", "de_DE.UTF-8").with("LANGUAGE", "de");
        assertThat(checkout.run(CTL).out()).isEqualTo("C.UTF-8 de_DE.UTF-8 C\n");
        checkout.with("LC_ALL", "C");
        assertThat(checkout.run(CTL).out()).isEqualTo("C.UTF-8 C C\n");
    }

    @ParameterizedTest
    @CsvSource({
        "C POSIX, C.UTF-8",
        "C POSIX de_DE.utf8 fr_FR.utf8, de_DE.utf8",
        "C POSIX de_DE.utf8 en_GB.utf8 fr_FR.utf8, en_GB.utf8",
        "C POSIX de_DE.UTF-8 en_US.UTF-8, en_US.UTF-8",
        "C C.utf8 POSIX en_GB.utf8, C.utf8"
    })
    void fallsBackToAnotherUtf8Locale(String installed, String taken) throws Exception {
        checkout.built();
        checkout.java("jvm/a", "25", "echo \"$LC_ALL\"");
        checkout.with("LC_ALL", "POSIX");
        checkout.tool("locale", "printf '%s\\n' " + installed);
        assertThat(checkout.run(CTL).out()).isEqualTo(taken + "\n");
        Files.createDirectories(machine.resolve("locale/C.utf8"));
        assertThat(checkout.run(CTL).out()).isEqualTo("C.UTF-8\n");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void attachesClosedStandardStreamsToDevNull() throws Exception {
        checkout.built();
        checkout.having("readlink").java("jvm/a", "25", """
                input=$(readlink "/proc/$$/fd/0") output=$(readlink "/proc/$$/fd/1")
                errors=$(readlink "/proc/$$/fd/2")
                read -r line || echo "$input $output $errors" >../streams""");
        for (var program : List.of(CTL, DAEMON)) {
            var outcome = checkout.start(
                            checkout.root, Path.of("/bin/sh"), "-c", program + " <&- >&- 2>&-")
                    .outcome();
            assertThat(outcome).isEqualTo(new Ended(0, "", ""));
            assertThat(machine.resolve("streams")).hasContent("/dev/null /dev/null /dev/null");
        }
    }

    @Test
    void incompleteCopyReportsRequiredFolders() throws Exception {
        checkout.java("jvm/a", "25", PRINT_ARGS);
        Files.delete(checkout.root.resolve("pom.xml"));
        var launch = checkout.root.resolve("common/bin/launch.sh");
        for (var program : List.of(CTL, DAEMON)) {
            assertThat(checkout.run(program).err()).contains("folders common, raftd and raftctl");
        }
        Files.delete(launch);
        for (var program : List.of(CTL, DAEMON)) {
            var outcome = checkout.run(program);
            assertThat(outcome.exit()).isEqualTo(2);
            assertThat(outcome.err())
                    .contains(checkout.root + "/common is missing")
                    .contains("folders common, raftd and raftctl")
                    .hasLineCount(2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {CTL, DAEMON})
    void concurrentLaunchersBuildOnce(String program) throws Exception {
        checkout.java("jvm/a", "25", PRINT_ARGS);
        var gate = checkout.gate();
        checkout.maven(BUILD.replace("mkdir", "read _ <../gate\nmkdir"));
        var all = new ArrayList<Running>();
        for (int i = 0; i < 3; i++) {
            all.add(checkout.start(program, "x"));
        }
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            assertThat(machine.resolve("maven-runs")).exists();
            assertThat(waiting(all)).isEqualTo(2);
        });
        Files.writeString(gate, "open\n");
        for (var running : all) {
            var outcome = running.outcome();
            assertThat(outcome.exit()).isZero();
            assertThat(outcome.out()).endsWith(".Main\nx\n");
        }
        assertThat(machine.resolve("maven-runs"))
                .hasContent("-B -DskipChecks package -pl raftctl -am -DskipTraining=raftd");
    }

    private static long waiting(List<Running> all) throws IOException {
        long waiting = 0;
        for (var running : all) {
            waiting += Files.readString(running.err()).contains("waiting") ? 1 : 0;
        }
        return waiting;
    }

    @Test
    void aBuildShowsItsStepsAndKeepsItsLog() throws Exception {
        checkout.java("jvm/a", "25", PRINT_ARGS);
        checkout.maven(BUILD);
        assertThat(checkout.run(CTL).err()).contains("building raftd 0.1.0 [3/4]\n");
        assertThat(checkout.root.resolve("raftctl/target/build.log"))
                .content()
                .contains("[INFO] Building raftd");
    }

    @Test
    void failedBuildPrintsMavenErrors() throws Exception {
        checkout.java("jvm/a", "25", PRINT_ARGS);
        checkout.maven("echo '[ERROR] no such  thing'; exit 1");
        assertRefused(checkout.run(CTL), "no such thing", "build.log");
    }

    @Test
    void reportsMissingBuildTools() throws Exception {
        var java = checkout.java("jvm/a", "25", PRINT_ARGS);
        assertRefused(checkout.run(CTL), "Maven");
        checkout.maven(BUILD);
        Files.delete(java.resolve("bin/javac"));
        assertRefused(checkout.run(CTL), "javac");
    }

    @Test
    void reportsUnwritableCheckout() throws Exception {
        checkout.java("jvm/a", "25", PRINT_ARGS);
        checkout.maven(BUILD);
        // Simulate a read-only checkout by putting a file where the target directory belongs.
        // Removing the write permission would have no effect if the test runs as root.
        Files.createFile(checkout.root.resolve("raftctl/target"));
        assertRefused(checkout.run(CTL), "is not writable");
    }

    @Test
    void reportsUnwritableTargetDirectory() throws Exception {
        checkout.java("jvm/a", "25", PRINT_ARGS);
        checkout.maven(BUILD);
        // The launcher cannot open its log if a directory has that name. Unlike file
        // permissions, this stops even the root user.
        Files.createDirectories(checkout.root.resolve("raftctl/target/build.log"));
        assertRefused(checkout.run(CTL), "is not writable");
    }

    @Test
    void tabCompletionNeverStartsBuild() throws Exception {
        checkout.maven(BUILD);
        assertThat(checkout.run(CTL, "__complete", "members")).isEqualTo(new Ended(0, "", ""));
        checkout.java("jvm/a", "25", PRINT_ARGS);
        assertThat(checkout.run(CTL, "__complete", "members")).isEqualTo(new Ended(0, "", ""));
        assertThat(machine.resolve("maven-runs")).doesNotExist();
        checkout.built();
        assertThat(checkout.run(CTL, "__complete", "members").out())
                .endsWith("io.raftctl.Main\n__complete\nmembers\n");
    }

    private void assertRefused(Ended outcome, String... reasons) {
        assertThat(outcome.exit()).isEqualTo(2);
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.err())
                .contains(reasons)
                .contains("cd '" + checkout.root + "' && mvn -B -DskipChecks package");
    }
}
