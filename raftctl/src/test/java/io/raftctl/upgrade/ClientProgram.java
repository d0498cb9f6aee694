package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.e2e.Launchers;
import io.raftctl.e2e.ProcessCluster;
import io.raftd.testing.Running;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    private final Running program;

    /** Runs a program that needs only what every release offers. */
    ClientProgram(Release library, Class<?> main, Path directory, String... arguments)
            throws IOException {
        name = main.getSimpleName() + " with the client of " + library;
        Path classes = compile(Release.LAST, main, Files.createTempDirectory(directory, "classes"));
        program = Subprocess.of(Subprocess.JAVA, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
                .with("-cp", classes + ":" + library.classPath(), main.getName())
                .with(arguments)
                .within(ProcessCluster.BOUND)
                .capture(directory, library.name());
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
    List<String> lines() {
        String text = program.output();
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }

    /** Waits until the program has printed this many more bytes. Fails if the program exits. */
    void awaitMore(int bytes) throws IOException {
        long wanted = Files.size(program.out()) + bytes;
        await().atMost(ProcessCluster.BOUND).until(() -> {
            assertThat(program.process().isAlive())
                    .as("%s is still running (stderr: %s)", name, program.errors())
                    .isTrue();
            return Files.size(program.out()) >= wanted;
        });
    }

    /** Asks the program to exit, and returns its output. */
    List<String> end() throws IOException {
        try (var in = program.process().getOutputStream()) {
            in.write('\n');
        }
        assertThat(program.exitCode()).as("%s: %s", name, program.errors()).isZero();
        return lines();
    }

    @Override
    public void close() {
        program.close();
    }
}
