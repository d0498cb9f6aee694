package io.raftd.mutants;

import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;
import static org.junit.platform.engine.discovery.ClassNameFilter.includeClassNamePatterns;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;
import static org.junit.platform.engine.discovery.PackageNameFilter.excludePackageNames;
import static org.junit.platform.launcher.TagFilter.excludeTags;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.engine.CancellationToken;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherExecutionRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs tests against a mutant, which is production code with a deliberate bug. The tests run in a
 * separate JVM sized for one core, with the mutant's classes first on the class path. The run stops
 * at the first failure.
 */
public final class TestProcess {
    /** The root package of the module in whose directory the tests run. */
    private static final String ROOT = "io." + Path.of("").toAbsolutePath().getFileName();

    private TestProcess() {}

    /**
     * The result of a run.
     *
     * @param failed the first failing test, "hangs" after a timeout, or null if all tests passed
     * @param seconds the time from the start of the process to the failure or the last test
     * @param message the failure's message
     */
    public record Verdict(@Nullable String failed, double seconds, String message) {
        /** Returns the result of the next run, with the durations of both runs added up. */
        Verdict then(Verdict next) {
            return new Verdict(next.failed, seconds + next.seconds, next.message);
        }
    }

    /**
     * Runs the given tests. Each item is a package name, or a test name as in
     * {@link Mutant#killers}.
     *
     * @param directory where to store the process's output. The directory is created, and is kept
     *     after the run.
     * @param properties system properties in the form {@code -Dname=value}
     * @param limit the time after which the process is killed and counts as hung
     */
    public static Verdict run(
            Path directory,
            @Nullable Path classes,
            List<String> tests,
            List<String> properties,
            Duration limit) {
        try {
            Path temporary = Files.createDirectories(directory.resolve("tmp"));
            Path output = directory.resolve("output.txt");
            Path verdict = directory.resolve("verdict.txt");
            Files.deleteIfExists(verdict);
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-ea",
                    "-XX:+UseSerialGC",
                    "-XX:ActiveProcessorCount=1",
                    "-Xmx1g",
                    "-Djava.io.tmpdir=" + temporary,
                    "--enable-native-access=ALL-UNNAMED"));
            command.addAll(properties);
            String shipped = System.getProperty("java.class.path");
            command.addAll(List.of(
                    "-cp",
                    classes == null ? shipped : classes + File.pathSeparator + shipped,
                    TestProcess.class.getName(),
                    verdict.toString()));
            command.addAll(tests);
            long start = System.nanoTime();
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            boolean ended = awaitAndKill(process, limit);
            double seconds = (System.nanoTime() - start) / 1e9;
            if (!ended) {
                return new Verdict("hangs", seconds, lastLine(output));
            }
            if (!Files.exists(verdict)) {
                throw new IllegalStateException(
                        "the test process printed no verdict. Its output was: " + output);
            }
            return read(verdict);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean awaitAndKill(Process process, Duration limit)
            throws InterruptedException {
        try {
            return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }

    private static String lastLine(Path file) throws IOException {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.reduce("", (before, line) -> line);
        }
    }

    private static Verdict read(Path verdict) throws IOException {
        List<String> lines = Files.readAllLines(verdict);
        String message = String.join("\n", lines.subList(2, lines.size()));
        String failed = lines.get(1).isEmpty() ? null : lines.get(1);
        return new Verdict(failed, Double.parseDouble(lines.get(0)), message);
    }

    /** Runs in the child JVM. The arguments are the result file, followed by the tests. */
    public static void main(String[] args) throws IOException {
        List<DiscoverySelector> tests =
                Stream.of(args).skip(1).map(TestProcess::selector).toList();
        CancellationToken stop = CancellationToken.create();
        FirstFailure first = new FirstFailure(stop);
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.discoveryRequest()
                .selectors(tests)
                .filters(
                        includeClassNamePatterns(patterns(args)),
                        excludePackageNames(ROOT + ".sim.campaign"),
                        excludeTags("gate", "upgrade"))
                .build();
        try {
            LauncherFactory.create()
                    .execute(LauncherExecutionRequestBuilder.executionRequest(request)
                            .listeners(first)
                            .cancellationToken(stop)
                            .build());
        } catch (OutOfMemoryError e) {
            first.fail("out of memory", e);
        }
        if (first.started == 0) {
            throw new IllegalStateException("no tests in " + List.of(args));
        }
        Files.writeString(Path.of(args[0]), first.toString());
        // A mutant may leave threads running that would keep the JVM alive.
        System.exit(0);
    }

    /**
     * Returns class name patterns that match the unit tests and any class listed in {@code args}.
     * {@link #main} additionally excludes the randomized simulator tests in {@code sim.campaign},
     * because they spend a long time minimizing a failure. {@code SeedSearch} takes their place.
     */
    private static String[] patterns(String... args) {
        return Stream.concat(
                        Stream.of(".*Test"),
                        Stream.of(args).map(name -> Pattern.quote(ROOT + "." + name)))
                .toArray(String[]::new);
    }

    /**
     * Returns the selector for a package, class or method. Fails for an unknown class or method.
     */
    static DiscoverySelector selector(String test) {
        int hash = test.indexOf('#');
        String type = ROOT + "." + (hash < 0 ? test : test.substring(0, hash));
        if (Character.isLowerCase(type.charAt(type.lastIndexOf('.') + 1))) {
            return selectPackage(type);
        }
        try {
            Class<?> found = Class.forName(type);
            return hash < 0
                    ? selectClass(found)
                    : selectMethod(found, method(found, test.substring(hash + 1)));
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("there is no test " + test, e);
        }
    }

    private static Method method(Class<?> type, String name) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(m -> m.getName().equals(name) && isAnnotated(m, Testable.class))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no test " + type.getSimpleName() + "#" + name));
    }

    private static final class FirstFailure implements TestExecutionListener {
        private final CancellationToken stop;
        private int started;
        private @Nullable String failed;
        private String message = "";
        private double seconds;

        FirstFailure(CancellationToken stop) {
            this.stop = stop;
        }

        @Override
        public void executionStarted(TestIdentifier test) {
            started += test.isTest() ? 1 : 0;
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                String name = test.getSource()
                        .filter(MethodSource.class::isInstance)
                        .map(MethodSource.class::cast)
                        .map(m -> m.getClassName().substring(ROOT.length() + 1) + "#"
                                + m.getMethodName())
                        .orElse(test.getDisplayName());
                fail(name, result.getThrowable().orElse(null));
            }
        }

        private void fail(String what, @Nullable Throwable why) {
            if (failed == null) {
                seconds = sinceStart();
                failed = what;
                message = why == null ? "" : why.toString();
                stop.cancel();
            }
        }

        private static double sinceStart() {
            return ManagementFactory.getRuntimeMXBean().getUptime() / 1e3;
        }

        @Override
        public String toString() {
            return (failed == null ? sinceStart() : seconds)
                    + "\n" + (failed == null ? "" : failed)
                    + "\n" + message + "\n";
        }
    }
}
