package io.raftctl.sizes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;

/** One run of a shell command under GNU time, whose output is watched for progress. */
final class TimedRun {
    private static final Pattern FRACTION = Pattern.compile("(?<![\\w.])([\\d.]+) of ([\\d.]*\\d)");

    private final Path out;
    private final Path err;
    private final Path usage;
    private final Process process;
    private final long start = System.nanoTime();
    private long now = start;
    private long changedAt = start;
    private long longestStandstill;
    private String shown = "";

    TimedRun(Path directory, Map<String, String> environment, String line) {
        out = directory.resolve("verb.out");
        err = directory.resolve("verb.err");
        usage = directory.resolve("verb.usage");
        process = Subprocess.of("/usr/bin/time", "-q", "-f", "%U %S %M", "-o", usage.toString())
                .with("bash", "-o", "pipefail", "-c", line)
                .in(directory)
                .env(environment)
                .noInput()
                .output(out)
                .errors(err)
                .start();
    }

    /** Returns the exit code. Kills a command whose output stands still for too long. */
    int finish(SizedCluster cluster) {
        try {
            await().forever()
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> {
                        cluster.serveRestarts();
                        observe();
                        return !process.isAlive()
                                || longestStandstill > SizedCluster.PATIENCE.toNanos();
                    });
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
        }
        return process.onExit().join().exitValue();
    }

    /** More data or another message is progress. A new estimate of the time alone is none. */
    private void observe() throws IOException {
        now = System.nanoTime();
        longestStandstill = Math.max(longestStandstill, now - changedAt);
        String message = err().lines().reduce("", (earlier, later) -> later);
        String state = Files.size(out) + " " + message.replaceAll(", about .*", "");
        changedAt = state.equals(shown) ? changedAt : now;
        shown = state;
    }

    /** Asserts that no message claims more than the whole. */
    void checkFractions() throws IOException {
        FRACTION.matcher(err())
                .results()
                .forEach(found -> assertThat(Double.parseDouble(found.group(1)))
                        .as(found.group())
                        .isLessThanOrEqualTo(Double.parseDouble(found.group(2))));
    }

    Duration time() {
        return Duration.ofNanos(now - start);
    }

    Duration longestStandstill() {
        return Duration.ofNanos(longestStandstill);
    }

    double cpuSeconds() throws IOException {
        return used(0) + used(1);
    }

    long peakKiB() throws IOException {
        return (long) used(2);
    }

    private double used(int field) throws IOException {
        return Double.parseDouble(Files.readString(usage).split(" ", -1)[field]);
    }

    Path outFile() {
        return out;
    }

    String out() throws IOException {
        return Files.readString(out);
    }

    String err() throws IOException {
        return Files.readString(err);
    }
}
