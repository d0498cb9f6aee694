package io.raftd.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Times the verbs for snapshots with 1 GB of keys, beside five writes a second. */
final class Backups {
    private static final Workload KEYS =
            new Workload("", Workload.Kind.PUT, 768, 8, 1000, 1_000_000);

    private final Path directory;
    private final Pace pace;
    private final Figures figures = new Figures("With 1 GB of keys (s)");

    Backups(Path directory, Pace pace) {
        this.directory = directory;
        this.pace = pace;
    }

    Figures of(List<Raftd> versions) throws Exception {
        for (Raftd version : versions) {
            Raftd raftd = new Raftd(version.name(), version.checkout(), null, "-Xmx4g");
            ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
            try (Cluster cluster = new Cluster(raftd, directory);
                    Client writer = raftd.connect(cluster.port(cluster.leader()))) {
                cluster.createKeys(KEYS);
                raftd.json(cluster.port(0), "snapshot take --all --timeout 10m");
                Future<?> writes = timer.scheduleAtFixedRate(
                        () -> writer.put("key", new byte[100]).join(),
                        0,
                        200,
                        TimeUnit.MILLISECONDS);
                for (int round = 0; round < pace.rounds(); round++) {
                    measure(raftd, cluster);
                }
                if (writes.isDone()) {
                    // Only a failed write ends them, and this throws its cause.
                    writes.get();
                }
            } finally {
                timer.shutdownNow();
            }
        }
        return figures;
    }

    private void measure(Raftd raftd, Cluster cluster) throws IOException {
        Path file = directory.resolve("backup.snap");
        time(raftd, cluster, "snapshot save", file.toString());
        time(raftd, cluster, "snapshot verify", file.toString());
        Files.delete(file);
        time(
                raftd,
                cluster,
                "snapshot install --force",
                "n" + (cluster.leader() + 1) % Subject.NODES);
    }

    private void time(Raftd raftd, Cluster cluster, String verb, String argument)
            throws IOException {
        ProcessBuilder command = new ProcessBuilder(cluster.verb(verb + " -q"));
        command.command().add(argument);
        long start = System.nanoTime();
        Programs.output(command);
        figures.add("`" + verb + "`", raftd.name(), (System.nanoTime() - start) / 1e9);
    }
}
