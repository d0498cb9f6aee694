package io.raftctl.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Runs raftctl in a directory with a limited heap. Its output may be of any size. */
public record SmallHeap(ProcessCluster cluster, Path directory, int heapMiB) {
    /** How many lines a command has printed, and its messages. */
    public record Printed(long lines, String err) {}

    /** Runs a command, whose words are separated by spaces, and asserts that it succeeds. */
    public Printed run(String command) throws IOException, InterruptedException {
        Path err = directory.resolve("err");
        long start = System.nanoTime();
        Process process = Subprocess.of(Launchers.ROOT + "/raftctl/bin/raftctl")
                .with(command.split(" "))
                .in(directory)
                .env(cluster.environment())
                .env("RAFTCTL_JAVA_OPTS", "-Xmx" + heapMiB + "m")
                .env("RAFTCTL_TIMEOUT", ProcessCluster.BOUND.toSeconds() + "s")
                .errors(err)
                .start();
        try {
            long lines = countLines(process.getInputStream());
            int exit = process.waitFor();
            Printed printed = new Printed(lines, Files.readString(err, UTF_8));
            assertThat(exit).as("%s: %s", command, printed).isZero();
            System.out.println(command + ": "
                    + Duration.ofNanos(System.nanoTime() - start).toMillis() + " ms");
            return printed;
        } finally {
            process.destroyForcibly();
        }
    }

    private static long countLines(InputStream in) throws IOException {
        byte[] buffer = new byte[64 << 10];
        long lines = 0;
        for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
            for (int i = 0; i < n; i++) {
                lines += buffer[i] == '\n' ? 1 : 0;
            }
        }
        return lines;
    }
}
