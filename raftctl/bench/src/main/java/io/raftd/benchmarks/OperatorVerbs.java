package io.raftd.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Times the operator's main verbs on an idle cluster, each from its start to its end. */
final class OperatorVerbs {
    private static final List<String> VERBS =
            List.of("kv get key", "status", "elections", "snapshot list", "log show", "doctor");

    private static final int RUNS = 5;

    private final Path directory;
    private final Pace pace;
    private final Figures times = new Figures("Time of a command (ms)");
    private final Figures cpu = new Figures("CPU time of a command (ms)");

    OperatorVerbs(Path directory, Pace pace) {
        this.directory = directory;
        this.pace = pace;
    }

    List<Figures> of(List<Subject> plain, List<Subject> secured) throws Exception {
        for (int round = 0; round < pace.rounds(); round++) {
            measure(pace.rotated(plain, round), "");
            measure(pace.rotated(secured, round), " with TLS");
        }
        return List.of(times, cpu);
    }

    private void measure(List<Subject> subjects, String suffix) throws Exception {
        for (Subject subject : subjects) {
            try (Cluster cluster = new Cluster(subject, directory)) {
                for (String verb : VERBS) {
                    List<String> command = cluster.verb(verb);
                    if (!command.isEmpty()) {
                        measure("`" + verb + "`" + suffix, subject.name(), command);
                    }
                }
            }
        }
    }

    private void measure(String row, String column, List<String> command) throws IOException {
        // The doctor exits with code 5 if it warns, for example of a slow disk.
        int worstExit = command.contains("doctor") ? 5 : 0;
        List<Double> ms = new ArrayList<>();
        Programs.output(new ProcessBuilder(command), worstExit);
        Duration before = Programs.cpuTimeOfChildren();
        for (int run = 0; run < RUNS; run++) {
            long start = System.nanoTime();
            Programs.output(new ProcessBuilder(command), worstExit);
            ms.add((System.nanoTime() - start) / 1e6);
        }
        times.add(row, column, Figures.median(ms));
        cpu.add(row, column, (double) Programs.cpuTimeOfChildren().minus(before).toMillis() / RUNS);
    }
}
