package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.e2e.Launchers;
import io.raftctl.e2e.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * Compiles a test program against a released client library. Then runs the program as a process,
 * with the library of a chosen release.
 */
final class ClientProgram implements AutoCloseable {
    private static final Path SOURCES =
            Launchers.ROOT.resolve("raftctl/src/test/java/io/raftctl/upgrade");

    private final String name;
    private final Process process;
    private final Path out;
    private final Path err;

    /** Runs a program that needs only what every release offers. */
    ClientProgram(Release library, Class<?> main, Path directory, String... arguments)
            throws IOException {
        this(Release.FIRST, library, main, directory, arguments);
    }

    ClientProgram(
            Release compiledFor,
            Release library,
            Class<?> main,
            Path directory,
            String... arguments)
            throws IOException {
        name = main.getSimpleName() + " with the client of " + library;
        Path classes = compile(compiledFor, main, Files.createTempDirectory(directory, "classes"));
        out = Files.createTempFile(directory, library.name(), ".out");
        err = Files.createTempFile(directory, library.name(), ".err");
        List<String> command = Stream.concat(
                        Stream.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                classes + ":" + library.classPath(),
                                main.getName()),
                        Stream.of(arguments))
                .toList();
        process = new ProcessBuilder(command)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
    }

    private static Path compile(Release library, Class<?> main, Path classes) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        int result = compiler.run(
                null,
                null,
                null,
                "-proc:none",
                "-cp",
                library.classPath(),
                "-d",
                classes.toString(),
                SOURCES.resolve(main.getSimpleName() + ".java").toString());
        assertThat(result).as("exit code of javac for %s", main).isZero();
        return classes;
    }

    /** Returns the complete lines printed so far. */
    List<String> lines() throws IOException {
        String text = Files.readString(out);
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }

    /** Waits until the program has printed this many more bytes. Fails if the program exits. */
    void awaitMore(int bytes) throws IOException {
        long wanted = Files.size(out) + bytes;
        await().atMost(ProcessCluster.BOUND).until(() -> {
            assertThat(process.isAlive())
                    .as("%s is still running (stderr: %s)", name, stderr())
                    .isTrue();
            return Files.size(out) >= wanted;
        });
    }

    private String stderr() throws IOException {
        return Files.readString(err);
    }

    /** Asks the program to exit, and returns its output. */
    List<String> end() throws IOException, InterruptedException {
        try (var in = process.getOutputStream()) {
            in.write('\n');
        }
        assertThat(process.waitFor(ProcessCluster.BOUND.toSeconds(), TimeUnit.SECONDS))
                .as("%s exits in time", name)
                .isTrue();
        assertThat(process.exitValue()).as("%s: %s", name, stderr()).isZero();
        return lines();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
