package io.raftd.mutants;

import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;
import static org.junit.platform.engine.discovery.ClassNameFilter.includeClassNamePatterns;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;
import static org.junit.platform.engine.discovery.PackageNameFilter.excludePackageNames;
import static org.junit.platform.launcher.TagFilter.excludeTags;

import io.raftd.mutants.TestProcess.Verdict;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.ObjectOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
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
 * The JVM of a {@link TestProcess}. Each run loads the project and its libraries again, with the
 * mutant's classes first. Only the JDK and the test frameworks stay, and so stay compiled.
 */
final class TestWorker {
    /** The file with the result of a run. */
    static final String VERDICT = "verdict";

    /** Begins the line that ends a run. */
    static final String REUSABLE = "reusable: ";

    /** The root package of the module in whose directory the tests run. */
    private static final String ROOT = "io." + Path.of("").toAbsolutePath().getFileName();

    private static final Pattern SHARED =
            Pattern.compile("org\\.(junit|opentest4j|apiguardian|assertj)\\..*");

    /** The frameworks cache classes, and with them the loaders of earlier runs. */
    private static final int MAX_RUNS = 40;

    private TestWorker() {}

    /**
     * Reads a run from each line: a directory, the mutant's classes and the tests, between tabs.
     */
    public static void main(String[] args) throws IOException {
        BufferedReader jobs =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        PrintStream answers = System.out;
        System.setIn(InputStream.nullInputStream());
        Properties properties = System.getProperties();
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        int runs = 0;
        for (String line = jobs.readLine(); line != null; line = jobs.readLine()) {
            List<String> job = List.of(line.split("\t"));
            System.setProperties((Properties) properties.clone());
            boolean ended = runIn(Path.of(job.get(0)), job.get(1), job.subList(2, job.size()));
            boolean clean = threads.containsAll(Thread.getAllStackTraces().keySet())
                    && !Thread.interrupted();
            answers.println(REUSABLE + (ended && clean && ++runs < MAX_RUNS));
        }
    }

    /** Writes the verdict of a run, and returns false if the run has exhausted the heap. */
    private static boolean runIn(Path directory, String classes, List<String> tests)
            throws IOException {
        PrintStream output =
                new PrintStream(directory.resolve("output.txt").toFile(), StandardCharsets.UTF_8);
        System.setOut(output);
        System.setErr(output);
        if (!classes.isEmpty()) {
            // The processes that a test starts get the mutant too.
            System.setProperty(
                    "java.class.path",
                    classes + File.pathSeparator + System.getProperty("java.class.path"));
        }
        FirstFailure first = new FirstFailure();
        boolean ended = true;
        try (URLClassLoader loader = loader()) {
            Thread.currentThread().setContextClassLoader(loader);
            run(tests, loader, first);
        } catch (OutOfMemoryError e) {
            first.fail("out of memory", e);
            ended = false;
        }
        if (first.started == 0) {
            throw new IllegalStateException("no tests in " + tests + ": " + first.verdict());
        }
        try (output;
                var out =
                        new ObjectOutputStream(Files.newOutputStream(directory.resolve(VERDICT)))) {
            out.writeObject(first.verdict());
        }
        return ended;
    }

    private static URLClassLoader loader() throws IOException {
        List<URL> path = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                return SHARED.matcher(name).matches()
                        ? ClassLoader.getSystemClassLoader().loadClass(name)
                        : super.findClass(name);
            }
        };
    }

    private static void run(List<String> tests, ClassLoader loader, FirstFailure first) {
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.discoveryRequest()
                .selectors(tests.stream().map(test -> selector(test, loader)).toList())
                .filters(
                        includeClassNamePatterns(patterns(tests)),
                        excludePackageNames(ROOT + ".sim.campaign"),
                        excludeTags("gate", "mutants", "soak", "upgrade"))
                .build();
        LauncherFactory.create()
                .execute(LauncherExecutionRequestBuilder.executionRequest(request)
                        .listeners(first)
                        .cancellationToken(first.stop)
                        .build());
    }

    /**
     * Returns class name patterns that match the unit tests and any class listed in {@code tests}.
     * {@link #run} additionally excludes the randomized simulator tests in {@code sim.campaign},
     * because they spend a long time minimizing a failure. {@code SeedSearch} takes their place.
     */
    private static String[] patterns(List<String> tests) {
        return Stream.concat(
                        Stream.of(".*Test"),
                        tests.stream()
                                .map(name -> Pattern.quote(ROOT + "." + name.split("#", 2)[0])))
                .toArray(String[]::new);
    }

    /**
     * Returns the selector for a package, class or method. Fails for an unknown class or method.
     */
    static DiscoverySelector selector(String test, ClassLoader loader) {
        int hash = test.indexOf('#');
        String type = ROOT + "." + (hash < 0 ? test : test.substring(0, hash));
        if (Character.isLowerCase(type.charAt(type.lastIndexOf('.') + 1))) {
            return selectPackage(type);
        }
        try {
            Class<?> found = Class.forName(type, false, loader);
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
        private final CancellationToken stop = CancellationToken.create();
        private final Map<String, Double> tests = new HashMap<>();
        private final long begin = System.nanoTime();
        private long lastEnd = begin;
        private int started;
        private @Nullable String failed;
        private String message = "";

        @Override
        public void executionStarted(TestIdentifier test) {
            started += test.isTest() ? 1 : 0;
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            String name = test.getSource()
                    .filter(MethodSource.class::isInstance)
                    .map(MethodSource.class::cast)
                    .map(m ->
                            m.getClassName().substring(ROOT.length() + 1) + "#" + m.getMethodName())
                    .orElse(test.getDisplayName());
            long now = System.nanoTime();
            tests.merge(name, (now - lastEnd) / 1e9, Double::sum);
            lastEnd = now;
            if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                fail(name, result.getThrowable().orElse(null));
            }
        }

        private void fail(String what, @Nullable Throwable why) {
            if (failed == null) {
                failed = what;
                message = why == null ? "" : why.toString();
                stop.cancel();
            }
        }

        Verdict verdict() {
            return new Verdict(failed, (System.nanoTime() - begin) / 1e9, message, tests);
        }
    }
}
