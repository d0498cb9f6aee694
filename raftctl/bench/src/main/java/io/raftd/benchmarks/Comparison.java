package io.raftd.benchmarks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Measures systems in turns, on a new cluster each time. The order of the systems and of the loads
 * changes with each round, so that a drift in the machine's speed, or the work that one load leaves
 * to the next, hits all alike.
 */
final class Comparison {
    private static final List<Workload> LOADS =
            List.of(Workload.W1, Workload.W2, Workload.W3, Workload.W4, Workload.W5, Workload.W6);

    /** The load that leads from one workload to the next. */
    private static final Duration RAMP = Duration.ofSeconds(1);

    /** For how long a client library runs before the first round, so that it is compiled. */
    private static final Duration CLIENT_WARMUP = Duration.ofSeconds(12);

    private static final String COLD = "Writes just after the start";
    private static final int FAILOVERS = 3;

    private final Path directory;
    private final Pace pace;
    private final Figures rates = new Figures("Operations a second");
    private final Figures cpu = new Figures("CPU time of all nodes for one (µs)");
    private final Figures written = new Figures("Bytes that all nodes write for one (KB)");
    private final Figures others = new Figures("Figure");

    Comparison(Path directory, Pace pace) {
        this.directory = directory;
        this.pace = pace;
    }

    List<Figures> of(List<Subject> subjects) throws Exception {
        for (Subject subject : subjects) {
            try (Cluster cluster = new Cluster(subject, directory)) {
                cluster.createKeys(Workload.W2);
                warmUp(cluster, CLIENT_WARMUP);
            }
        }
        for (int round = 0; round < pace.rounds(); round++) {
            for (Subject subject : pace.rotated(subjects, round)) {
                try (Cluster cluster = new Cluster(subject, directory)) {
                    measure(subject.name(), cluster, pace.rotated(LOADS, round));
                }
            }
        }
        return List.of(rates, cpu, written, others);
    }

    private void measure(String name, Cluster cluster, List<Workload> loads) throws Exception {
        cluster.createKeys(Workload.W2);
        ClosedLoop.Rate cold = cluster.load(Workload.W2, RAMP, pace.measured());
        warmUp(cluster, pace.warmup());
        for (Workload workload : loads) {
            ClosedLoop.Rate rate = cluster.load(workload, RAMP, pace.measured());
            add(workload.title(), name, rate);
            if (workload.kind() == Workload.Kind.PUT) {
                written.add(workload.title(), name, rate.writtenBytes() / 1000);
            }
            if (workload == Workload.W1) {
                others.add("Median time of a lone write (ms)", name, rate.medianMs());
            }
        }
        add(COLD, name, cold);
        others.add("Memory after the loads (MiB)", name, cluster.mostMemoryMib());
        others.add("The same without mapped files (MiB)", name, cluster.mostAnonymousMemoryMib());
        others.add("Failover after the leader is killed (ms)", name, cluster.failoverMs(FAILOVERS));
    }

    /** Runs every load, because code that is compiled for one kind is discarded at the next. */
    private static void warmUp(Cluster cluster, Duration time) throws Exception {
        cluster.createKeys(Workload.W6);
        Duration twelfth = time.dividedBy(12);
        for (Workload workload : LOADS) {
            cluster.load(workload, Duration.ZERO, twelfth);
        }
        cluster.load(Workload.W2, Duration.ZERO, twelfth.multipliedBy(4));
        cluster.load(Workload.W4, Duration.ZERO, twelfth.multipliedBy(2));
    }

    private void add(String row, String name, ClosedLoop.Rate rate) {
        rates.add(row, name, rate.perSecond());
        cpu.add(row, name, rate.cpuMicros());
    }
}
