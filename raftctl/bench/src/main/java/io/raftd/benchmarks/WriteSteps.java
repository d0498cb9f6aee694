package io.raftd.benchmarks;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import java.io.IOException;
import java.nio.file.Path;

/** Measures the steps that a lone write waits for, from the leader's traces of its last writes. */
final class WriteSteps {
    private static final int WRITES = 31;

    private WriteSteps() {}

    static Figures of(Raftd raftd, Path work, Pace pace) throws IOException {
        Figures figures = new Figures("Step");
        try (Playground cluster = raftd.start(work.resolve("cluster"))) {
            cluster.load(Workload.W1, pace.warmup(), pace.measured());
            long last = cluster.json("trace show").get("index").getAsLong();
            for (int i = 1; i <= WRITES; i++) {
                JsonObject trace = cluster.json("trace show " + (last - 10L * i));
                for (JsonElement element : trace.getAsJsonArray("steps")) {
                    JsonObject step = element.getAsJsonObject();
                    if (step.get("critical").getAsBoolean()) {
                        String name = "`" + step.get("step").getAsString() + "`";
                        figures.add(name, "Time (us)", step.get("durationUs").getAsDouble());
                    }
                }
            }
        }
        return figures;
    }
}
