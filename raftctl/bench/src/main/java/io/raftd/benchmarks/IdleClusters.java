package io.raftd.benchmarks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Measures new clusters without load. They run side by side, which hardly disturbs them. */
final class IdleClusters {
    private final Path directory;
    private final Pace pace;
    private final Duration time;
    private final Figures figures = new Figures("A new cluster without load");

    IdleClusters(Path directory, Pace pace, Duration time) {
        this.directory = directory;
        this.pace = pace;
        this.time = time;
    }

    Figures of(List<Subject> subjects) throws Exception {
        for (int round = 0; round < pace.rounds(); round++) {
            Map<String, Cluster> clusters = new LinkedHashMap<>();
            try {
                for (Subject subject : pace.rotated(subjects, round)) {
                    Path own = Path.of(directory + "-" + clusters.size());
                    Cluster cluster = new Cluster(subject, own);
                    clusters.put(subject.name(), cluster);
                    figures.add(
                            "Memory of the largest node at the start (MiB)",
                            subject.name(),
                            cluster.mostMemoryMib());
                }
                measure(clusters);
            } finally {
                for (Cluster cluster : clusters.values()) {
                    cluster.close();
                }
            }
        }
        return figures;
    }

    /** Lets the time pass, and measures the CPU time in its last quarter. */
    private void measure(Map<String, Cluster> clusters) throws Exception {
        Duration quarter = time.dividedBy(4);
        TimeUnit.NANOSECONDS.sleep(time.minus(quarter).toNanos());
        Map<Cluster, ClosedLoop.Usage> before = new LinkedHashMap<>();
        for (Cluster cluster : clusters.values()) {
            before.put(cluster, cluster.usage());
        }
        TimeUnit.NANOSECONDS.sleep(quarter.toNanos());
        String when = " after " + time.toSeconds() + " s ";
        for (Map.Entry<String, Cluster> named : clusters.entrySet()) {
            Cluster cluster = named.getValue();
            figures.add(
                    "Memory of the largest node" + when + "(MiB)",
                    named.getKey(),
                    cluster.mostMemoryMib());
            figures.add(
                    "CPU time of all nodes" + when + "(% of a core)",
                    named.getKey(),
                    SteadyState.percent(before.get(cluster), cluster.usage(), quarter));
        }
    }
}
