package io.raftctl.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the launcher scripts pass only flags that the Java version supports, and that the
 * operator's flags take precedence.
 */
@Tag("launchers")
class JavaFlagsIT {
    private static final String CTL = "raftctl/bin/raftctl";
    private static final String DAEMON = "raftd/bin/raftd";
    private static final String TRIM = "-XX:TrimNativeHeapInterval=1000";

    /**
     * A fake {@code java} that prints its flags. Like a real JVM, it rejects unknown flags, and
     * flags that lack their {@code -XX:+Unlock...} option. Replace the placeholder {@code %1$s}
     * with the status of {@link #TRIM} in the simulated Java version: "product" or "dropped".
     */
    private static final String STRICT = """
            refuse() {
                printf '%%s\\n' "$1" "Error: Could not create the Java Virtual Machine." >&2
                exit 1
            }
            locked() {
                refuse "Error: VM option '$2' is $1 and must be enabled via -XX:+Unlock$3VMOptions."
            }
            unlocked=
            for flag; do
                case $flag in
                -XX:+Unlock*VMOptions | -XX:+IgnoreUnrecognizedVMOptions)
                    unlocked="$unlocked $flag" ;;
                -XX:TrimNativeHeapInterval=*)
                    case "%1$s $unlocked" in
                    product* | dropped*Ignore*) ;;
                    *) refuse "Unrecognized VM option '${flag#-XX:}'" ;;
                    esac ;;
                -XX:ArchiveRelocationMode=*)
                    case $unlocked in
                    *Diagnostic*) ;;
                    *) locked diagnostic ArchiveRelocationMode Diagnostic ;;
                    esac ;;
                esac
                echo "$flag"
            done""";

    /**
     * The part of a fake {@code java} that answers {@code -version}. The launcher runs {@code java
     * -version} when the JDK's {@code release} file gives no version.
     */
    private static final String VERSION = """
            if [ "$*" = -version ]; then
                echo 'openjdk version "%s" 2021-09-14' >&2
                exit
            fi
            """;

    @TempDir
    private Path machine;

    private Checkout checkout;

    @BeforeEach
    void copy() throws IOException {
        checkout = new Checkout(machine);
        checkout.built();
    }

    /** Maven adds these flags to MAVEN_OPTS, and a JVM refuses two collectors. */
    @Test
    void buildLeavesTheCollectorToItsUser() {
        assertThat(Sources.ROOT.resolve(".mvn/jvm.config"))
                .content()
                .doesNotContainPattern("Use.*GC");
    }

    @ParameterizedTest
    @CsvSource({"25, product", "25-ea, product", "25.0.3.1, product", "28, dropped"})
    void bothProgramsStartOnEveryJavaSince25(String version, String trim) throws Exception {
        var java =
                checkout.java("home", version, VERSION.formatted(version) + STRICT.formatted(trim));
        checkout.having("sed").with("JAVA_HOME", java);
        assertStart();
        Files.writeString(java.resolve("release"), "IMPLEMENTOR=\"N\"\n");
        assertStart();
        Files.delete(java.resolve("release"));
        assertStart();
    }

    private void assertStart() throws Exception {
        var daemon = checkout.run(DAEMON, "--id", "n1");
        assertThat(daemon.exit()).as(daemon.err()).isZero();
        assertThat(daemon.out()).contains(TRIM);
        var ctl = checkout.run(CTL, "kv", "get", "k");
        assertThat(ctl.exit()).as(ctl.err()).isZero();
    }

    @Test
    void operatorFlagsComeLast() throws Exception {
        checkout.java("jvm/a", "25", STRICT.formatted("product"));
        checkout.with("RAFTD_JAVA_OPTS", "-XX:NewRatio=2 -ea");
        assertThat(flags(DAEMON)).containsSubsequence("-Xmx512m", "-XX:NewRatio=2", "-ea");
        checkout.with("RAFTCTL_JAVA_OPTS", "-Xint -ea");
        assertThat(flags(CTL)).containsSubsequence("-XX:TieredStopAtLevel=1", "-Xint", "-ea");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void collectorFromJvmVariableReplacesDefault(String variable) throws Exception {
        checkout.java("jvm/a", "25", STRICT.formatted("product"));
        assertThat(flags(DAEMON)).contains("-XX:+UseSerialGC", "-XX:NewRatio=4", "-Xmx512m");
        assertThat(flags(CTL)).contains("-XX:+UseSerialGC");
        checkout.with(variable, "-ea -XX:+UseG1GC");
        assertThat(flags(DAEMON))
                .contains("-Xmx512m")
                .doesNotContain("-XX:+UseSerialGC", "-XX:NewRatio=4");
        assertThat(flags(CTL)).doesNotContain("-XX:+UseSerialGC");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"-Xmx768m", "-Xms1g", "-XX:MaxRAMPercentage=50", "-XX:MaxHeapSize=768m"})
    void operatorHeapSizeReplacesDefault(String heap) throws Exception {
        checkout.java("jvm/a", "25", STRICT.formatted("product"));
        checkout.with("RAFTD_JAVA_OPTS", heap);
        assertThat(flags(DAEMON)).contains(heap, "-XX:+UseSerialGC").doesNotContain("-Xmx512m");
    }

    @ParameterizedTest
    @CsvSource({
        "-ea, -Xms512m",
        "-Xmx4g, -Xms512m",
        "-XX:MaxHeapSize=6G, -Xms512m",
        "-Xmx1073741824, -Xms512m",
        "-Xmx2097152k, -Xms512m",
        "-XX:MaxNewSize=100m, -Xms512m",
        "-Xmx6g -Xmx256m, -Xms256m",
        "-Xmx4g -XX:+UseZGC, -Xms512m",
        "-Xmx4g -Xms2g, ''",
        "-Xmx4g -XX:InitialHeapSize=2g, ''",
        "-Xmx4g -XX:InitialRAMPercentage=10, ''",
        "-Xmx4g -XX:MinHeapSize=1g, ''",
        "-Xmx4g -Xmn1g, ''",
        "-Xmx1.5g, ''"
    })
    void heapStartsSmallUnlessOperatorSizesItsStart(String options, String initial)
            throws Exception {
        checkout.java("jvm/a", "25", STRICT.formatted("product"));
        checkout.with("JAVA_TOOL_OPTIONS", options);
        assertThat(String.join(
                        " ",
                        flags(DAEMON).stream().filter(f -> f.startsWith("-Xms")).toList()))
                .isEqualTo(initial);
    }

    @ParameterizedTest
    @ValueSource(strings = {"@", "-XX:VMOptionsFile="})
    void flagsInAFileCount(String prefix) throws Exception {
        checkout.java("jvm/a", "25", STRICT.formatted("product"));
        Path file = Files.writeString(
                machine.resolve("jvm.options"), "\"-Xmx300m\"\r\n-XX:+UseZGC\r\n# -Xmx4g\r\n");
        checkout.having("sed", "tr").with("RAFTD_JAVA_OPTS", prefix + file);
        assertThat(flags(DAEMON))
                .contains("-Xms300m", prefix + file)
                .doesNotContain("-Xmx512m", "-XX:+UseSerialGC");
    }

    @Test
    void newerJavaStillRefusesAnOperatorsTypo() throws Exception {
        checkout.java("jvm/a", "26", STRICT.formatted("product"));
        assertThat(flags(DAEMON)).contains("-XX:+IgnoreUnrecognizedVMOptions");
        checkout.with("RAFTD_JAVA_OPTS", "-XX:MaxRamPercentage=75");
        assertThat(flags(DAEMON)).doesNotContain("-XX:+IgnoreUnrecognizedVMOptions");
    }

    /** The JVM reads _JAVA_OPTIONS after its command line. */
    @Test
    void initialHeapFitsTheLimitThatTheJvmWillUse() throws Exception {
        checkout.java("jvm/a", "25", STRICT.formatted("product"));
        checkout.with("_JAVA_OPTIONS", "-Xmx256m");
        checkout.with("RAFTD_JAVA_OPTS", "-Xmx2g");
        assertThat(flags(DAEMON)).contains("-Xms256m");
    }

    @ParameterizedTest
    @CsvSource({
        "-Xmx128m, Serial, false",
        "-Xmx1023M, Serial, false",
        "-Xmx1g, G1, true",
        "-Xmx1073741824, G1, true",
        "-XX:MaxHeapSize=6G, G1, true",
        "-Xmx6g -Xmx256m, Serial, false",
        "-Xmx6g -Xmn1g, Serial, false",
        "-Xmx6g -XX:+UseZGC, Z, false",
        "-Xmx1.5g, Serial, false"
    })
    void largeHeapGetsCollectorWithShortPauses(String options, String collector, boolean capped)
            throws Exception {
        checkout.java("jvm/a", "25", STRICT.formatted("product"));
        checkout.with("RAFTD_JAVA_OPTS", options);
        var flags = flags(DAEMON);
        assertThat(flags)
                .filteredOn(flag -> flag.endsWith("GC"))
                .containsExactly("-XX:+Use" + collector + "GC");
        assertThat(flags.contains("-XX:MaxNewSize=48m")).isEqualTo(capped);
        assertThat(flags.contains("-XX:GCTimeRatio=1")).isEqualTo(capped);
    }

    /** Only the question about the heap goes to a real JVM. */
    @ParameterizedTest
    @CsvSource({
        "-XX:MaxRAM=24g -XX:MaxRAMPercentage=75, G1, -Xms512m",
        "-XX:MaxRAM=2g -XX:MaxRAMPercentage=62.5, G1, -Xms512m",
        "-XX:MaxRAM=512m -XX:MaxRAMPercentage=75, Serial, -Xms384m",
        "-XX:MaxRAM=8g, G1, -Xms512m",
        "-XX:MaxRAM=8g -XX:-UseG1GC, Serial, -Xms512m",
        "-XX:MaxRAM=1g -Xms1g, G1, -Xms1g",
        "-XX:MaxRAM=24g -XX:MaxRAMPercentage=75 -Xmx256m, Serial, -Xms256m",
        "-XX:MaxRAM=24g -XX:MaxRAMPercentage=75 -XX:+UseParallelGC, Parallel, -Xms512m"
    })
    void heapThatTheJvmSizesGetsItsCollectorToo(String options, String collector, String initial)
            throws Exception {
        checkout.java(
                "jvm/a",
                "25",
                "case $* in *PrintFlagsFinal*) exec '%s/bin/java' \"$@\" ;; esac\n"
                                .formatted(System.getProperty("java.home"))
                        + STRICT.formatted("product"));
        checkout.with("RAFTD_JAVA_OPTS", options + " -agentlib:only-for-the-node");
        assertThat(flags(DAEMON))
                .filteredOn(flag -> flag.matches("-XX:\\+.*GC|-Xms.*"))
                .containsExactlyInAnyOrder("-XX:+Use" + collector + "GC", initial);
    }

    /**
     * The JVM reads these variables before the command line, and the last setting of a flag wins. A
     * flag from the launcher would therefore override the operator's setting.
     */
    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"})
    void omitsFlagsThatJvmVariableAlreadySets(String variable) throws Exception {
        checkout.java("jvm/a", "25.0.15", STRICT.formatted("product"));
        checkout.with(variable, "-XX:NewRatio=2\n-XX:+UsePerfData -Dio.netty.jfr.enabled=true");
        assertThat(flags(DAEMON))
                .contains("-XX:SurvivorRatio=6", "-Dio.netty.allocator.maxOrder=8", TRIM)
                .doesNotContain("-XX:NewRatio=4", "-XX:-UsePerfData")
                .doesNotContain("-Dio.netty.jfr.enabled=false");
        assertThat(flags(CTL))
                .contains("-XX:TieredStopAtLevel=1", "-Dsun.net.inetaddr.ttl=1")
                .doesNotContain("-XX:-UsePerfData");
    }

    /** The JVM refuses to start with both a class-data archive and an ahead-of-time cache. */
    @ParameterizedTest
    @ValueSource(strings = {"-Xshare:auto", "-XX:SharedArchiveFile=/a.jsa", "-XX:AOTCache=/a.aot"})
    void operatorArchiveReplacesDefault(String archive) throws Exception {
        checkout.java("jvm/a", "25", "printf '%s\\n' \"$@\"");
        for (var cache : List.of("raftd.aot", "raftctl.aot")) {
            Files.createFile(checkout.root.resolve("raftctl/target/stage").resolve(cache));
        }
        for (var program : List.of(DAEMON, CTL)) {
            assertThat(flags(program)).first().asString().startsWith("-XX:AOTCache=");
        }
        checkout.with("JAVA_TOOL_OPTIONS", archive);
        for (var program : List.of(DAEMON, CTL)) {
            assertThat(flags(program))
                    .doesNotContain("")
                    .noneMatch(flag -> flag.contains("AOTCache") || flag.contains("Archive="));
        }
    }

    @ParameterizedTest
    @CsvSource({
        // MiB of the machine, cgroup, file with a limit, its MiB, nodes, heap
        "1024, 0::/, , , 1, 512m",
        "24576, 0::/, , , 1, 6144m",
        "24576, 0::/, , , 3, 2048m",
        "524288, 0::/, , , 1, 31744m",
        "24576, 0::/, memory.max, 256, 1, 120m",
        "24576, 0::/a/b, a/memory.high, 4096, 1, 3000m",
        "24576, 0::/a/b, a/memory.max, 4096, 1, 3000m",
        "24576, 0::/a/b, a/memory.max, 22528, 1, 6144m",
        "24576, 0::/a/b, a/b/memory.max, 22528, 1, 16824m",
        "24576, 0::/a/b, memory.max, 22528, 1, 16824m",
        "24576, '4:cpu,memory:/a', memory/a/memory.limit_in_bytes, 1024, 1, 696m",
        "24576, 0::/a/b, other/memory.max, 4096, 1, 6144m",
        "24576, 4:memory:/docker/1, memory/memory.limit_in_bytes, 1024, 1, 696m",
        "24576, 4:memory:/, memory/memory.limit_in_bytes, 8796093022207, 1, 6144m"
    })
    void defaultHeapFollowsMachineAndContainer(
            long mib,
            String cgroup,
            @Nullable String file,
            @Nullable Long limit,
            int nodes,
            String heap)
            throws Exception {
        checkout.java("jvm/a", "25", STRICT.formatted("product"));
        Files.writeString(machine.resolve("meminfo"), "MemTotal:  " + (mib << 10) + " kB\n");
        Files.writeString(machine.resolve("cgroup"), "5:cpu:/x\n" + cgroup + "\n");
        if (file != null && limit != null) {
            Path path = machine.resolve("cgroups").resolve(file);
            Files.createDirectories(path.resolve("..").normalize());
            Files.writeString(path, (limit << 20) + "\n");
        }
        checkout.with("RAFTD_SHARED_BY", nodes);
        assertThat(flags(DAEMON))
                .filteredOn(f -> f.startsWith("-Xmx"))
                .containsExactly("-Xmx" + heap);
    }

    @Test
    void operatorMayUnlockFlagsToo() throws Exception {
        checkout.java("jvm/a", "25", STRICT.formatted("product"));
        checkout.with("RAFTCTL_JAVA_OPTS", "-XX:+UnlockDiagnosticVMOptions");

        assertThat(flags(CTL)).contains("-XX:ArchiveRelocationMode=0");
    }

    private List<String> flags(String program) throws Exception {
        var outcome = checkout.run(program);
        assertThat(outcome.exit()).as(outcome.err()).isZero();
        return outcome.out().lines().toList();
    }
}
