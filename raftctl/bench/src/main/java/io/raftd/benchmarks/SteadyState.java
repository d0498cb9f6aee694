package io.raftd.benchmarks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures what a cluster with TLS costs under a {@link SteadyLoad}, and when idle after it. */
final class SteadyState {
    /** The client's warm-up runs at this multiple of the rate. */
    private static final int HASTE = 3;

    private final Path directory;
    private final Pace pace;
    private final Duration loaded;
    private final Figures figures = new Figures("All three nodes");

    /** {@code loaded} is how long each cluster is under load. */
    SteadyState(Path directory, Pace pace, Duration loaded) {
        this.loaded = loaded;
        this.directory = directory;
        this.pace = pace;
    }

    Figures of(List<EtcdApi> subjects) throws Exception {
        // The client is compiled before the first subject is measured.
        EtcdApi last = subjects.getLast();
        try (Cluster cluster = new Cluster(last, directory);
                SteadyLoad load = new SteadyLoad(last, cluster)) {
            load.medianMs(pace.warmup().dividedBy(2), HASTE);
        }
        for (int round = 0; round < pace.rounds(); round++) {
            for (EtcdApi subject : pace.rotated(subjects, round)) {
                try (Cluster cluster = new Cluster(subject, directory)) {
                    measureLoad(subject, cluster);
                    measureIdle(subject.name(), cluster);
                }
            }
        }
        return figures;
    }

    private void measureIdle(String name, Cluster cluster) throws Exception {
        TimeUnit.NANOSECONDS.sleep(pace.measured().multipliedBy(2).toNanos());
        Duration time = pace.measured().multipliedBy(4);
        ClosedLoop.Usage before = cluster.usage();
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
        ClosedLoop.Usage after = cluster.usage();
        figures.add("Idle: CPU time (% of a core)", name, percent(before, after, time));
        double days = (double) time.toNanos() / Duration.ofDays(1).toNanos();
        long written = after.writtenBytes() - before.writtenBytes();
        figures.add("Idle: bytes written (MB a day)", name, written / 1e6 / days);
    }

    private void measureLoad(EtcdApi subject, Cluster cluster) throws Exception {
        try (SteadyLoad load = new SteadyLoad(subject, cluster)) {
            long start = System.nanoTime();
            measure("New", subject.name(), cluster, load, pace.warmup());
            Duration window = pace.measured().multipliedBy(4);
            for (Duration age : List.of(loaded.dividedBy(3), loaded)) {
                Duration pause = age.minus(window).minusNanos(System.nanoTime() - start);
                // A shorter load would look as if it had not been served.
                if (pause.toSeconds() > 0) {
                    load.medianMs(pause, 1);
                }
                measure("After " + age.toSeconds() + " s", subject.name(), cluster, load, window);
            }
            load.end();
        }
    }

    private void measure(String phase, String name, Cluster cluster, SteadyLoad load, Duration time)
            throws Exception {
        ClosedLoop.Usage before = cluster.usage();
        double ms = load.medianMs(time, 1);
        figures.add(
                phase + ": CPU time (% of a core)", name, percent(before, cluster.usage(), time));
        figures.add(phase + ": median time of a transaction (ms)", name, ms);
        figures.add(phase + ": memory of the largest node (MiB)", name, cluster.mostMemoryMib());
    }

    static double percent(ClosedLoop.Usage before, ClosedLoop.Usage after, Duration time) {
        return 100.0 * after.cpuTime().minus(before.cpuTime()).toNanos() / time.toNanos();
    }
}
