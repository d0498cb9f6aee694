package io.raftd.benchmarks;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import java.nio.file.Path;
import java.time.Duration;

/** Measures the steps that a lone write waits for, from the leader's traces of its last writes. */
final class WriteSteps {
    private static final int WRITES = 31;

    private WriteSteps() {}

    static Figures of(Raftd raftd, Path directory, Pace pace) throws Exception {
        Figures figures = new Figures("Step");
        try (Cluster cluster = new Cluster(raftd, directory)) {
            cluster.load(Workload.W2, Duration.ZERO, pace.warmup());
            cluster.load(Workload.W1, Duration.ZERO, pace.measured());
            int port = cluster.port(cluster.leader());
            long last = raftd.json(port, "trace show").get("index").getAsLong();
            for (int i = 1; i <= WRITES; i++) {
                JsonObject trace = raftd.json(port, "trace show " + (last - 10L * i));
                for (JsonElement element : trace.getAsJsonArray("steps")) {
                    JsonObject step = element.getAsJsonObject();
                    if (step.get("critical").getAsBoolean()) {
                        String name = "`" + step.get("step").getAsString() + "`";
                        figures.add(name, "Time (µs)", step.get("durationUs").getAsDouble());
                    }
                }
            }
        }
        return figures;
    }
}
