package io.raftd.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Measures systems in turns, on a new cluster each time. The order changes with each round, so that
 * a drift in the machine's speed hits all alike.
 */
final class Comparison {
    /** The load that leads from one workload to the next. */
    private static final Duration RAMP = Duration.ofSeconds(2);

    private static final int FAILOVERS = 3;
    private static final int COMMANDS = 15;

    private final Path work;
    private final Pace pace;
    private final Figures figures = new Figures("Figure");

    Comparison(Path work, Pace pace) {
        this.work = work;
        this.pace = pace;
    }

    Figures of(List<Subject> subjects) throws Exception {
        List<Subject> order = new ArrayList<>(subjects);
        for (int round = 0; round < pace.rounds(); round++) {
            for (Subject subject : order) {
                try (Subject.Cluster cluster = subject.start(work.resolve("cluster"))) {
                    measure(subject.name(), cluster);
                }
            }
            Collections.rotate(order, -1);
        }
        return figures;
    }

    private void measure(String name, Subject.Cluster cluster) throws Exception {
        double idle = Programs.mostMemoryMib(cluster.pids());
        // After the loads, a command would wait for the nodes' snapshots and compilers.
        List<String> read = cluster.readCommand();
        double readMs = read.isEmpty() ? 0 : medianMs(read);
        double cold = cluster.load(Workload.W2, RAMP, pace.measured()).perSecond();
        Duration warmup = pace.warmup();
        for (Workload workload : Workload.values()) {
            Subject.Rate rate = cluster.load(workload, warmup, pace.measured());
            warmup = RAMP;
            figures.add(workload.title, name, rate.perSecond());
            if (workload == Workload.W2) {
                figures.add("The same, just after the start", name, cold);
            } else if (workload == Workload.W1) {
                figures.add("Median time of such a write (ms)", name, rate.medianMs());
            }
        }
        figures.add("Memory of an idle node (MiB)", name, idle);
        figures.add("Memory after these loads (MiB)", name, Programs.mostMemoryMib(cluster.pids()));
        if (!read.isEmpty()) {
            figures.add("One read from the command line (ms)", name, readMs);
        }
        cluster.failoverMs(FAILOVERS)
                .ifPresent(ms -> figures.add("Failover after the leader is killed (ms)", name, ms));
    }

    private static double medianMs(List<String> command) throws IOException {
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < COMMANDS; i++) {
            long start = System.nanoTime();
            Programs.output(new ProcessBuilder(command));
            times.add((System.nanoTime() - start) / 1e6);
        }
        return Figures.median(times);
    }
}
