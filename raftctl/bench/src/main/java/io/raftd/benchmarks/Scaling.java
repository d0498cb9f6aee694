package io.raftd.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Measures how raftd changes with the number of nodes, keys and log entries, once at each size. */
final class Scaling {
    private static final int VALUE_BYTES = 100;

    private final List<Raftd> versions;
    private final Path directory;
    private final Pace pace;

    Scaling(List<Raftd> versions, Path work, Pace pace) {
        this.versions = versions;
        this.directory = work.resolve("cluster");
        this.pace = pace;
    }

    Figures byNodes() throws IOException {
        Figures figures = new Figures(Workload.W3.title);
        for (int nodes : List.of(1, 3, 5, 7)) {
            for (Raftd raftd : versions) {
                try (Playground cluster = raftd.start(directory, nodes, "")) {
                    Subject.Rate rate = cluster.load(Workload.W3, pace.warmup(), pace.measured());
                    figures.add(
                            nodes + (nodes == 1 ? " node" : " nodes"),
                            raftd.name(),
                            rate.perSecond());
                }
            }
        }
        return figures;
    }

    Figures byKeys(List<Integer> counts) throws IOException {
        Figures figures = new Figures("With values of " + VALUE_BYTES + " bytes");
        for (int keys : counts) {
            // Ten million keys count as 2.3 GiB, and the state may take 3/8 of the heap.
            String heap = keys <= 1_000_000 ? "-Xmx1g" : "-Xmx6656m";
            for (Raftd raftd : versions) {
                String column = String.format(Locale.ROOT, "%s, %,d keys", raftd.name(), keys);
                try (Playground cluster = raftd.start(directory, 3, heap)) {
                    measure(cluster, keys, figures, column);
                }
            }
        }
        return figures;
    }

    private void measure(Playground cluster, int keys, Figures figures, String column)
            throws IOException {
        String size = " --keys " + keys + " --size " + VALUE_BYTES;
        // This fills the store, because bench writes all keys before it reads them.
        cluster.bench("get" + size, Duration.ofMillis(1), Duration.ofMillis(100));
        long term = cluster.term();
        Subject.Rate rate = cluster.bench(
                "put --inflight 768" + size, pace.warmup(), pace.measured().multipliedBy(9));
        figures.add(Workload.W3.title, column, rate.perSecond());
        figures.add("99.9th percentile of their time (ms)", column, rate.p999Ms());
        figures.add("Longest pause of the collector (ms)", column, cluster.longestPauseMs());
        figures.add("Elections", column, cluster.term() - term);
        figures.add("Memory of a node (MiB)", column, Programs.mostMemoryMib(cluster.pids()));
        figures.add("Restart from a new snapshot (s)", column, cluster.restartSeconds());
    }

    Figures byLogLength() throws IOException {
        Figures figures = new Figures("Restart (ms)");
        for (int entries : List.of(1_000, 100_000, 1_000_000)) {
            for (Raftd raftd : versions) {
                String row = String.format(Locale.ROOT, "%,d log entries", entries);
                figures.add(
                        row, raftd.name(), raftd.trialsMs("W8 --entries " + entries, directory));
            }
        }
        return figures;
    }
}
