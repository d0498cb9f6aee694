package io.raftd.benchmarks;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One version of raftd, measured through its own protocol by its own {@code raftctl bench}.
 *
 * @param options for {@code raftctl playground}
 */
record Raftd(String name, Path checkout, String... options) implements Subject {
    @Override
    public Playground start(Path directory) throws IOException {
        return start(directory, 3, "");
    }

    Playground start(Path directory, int nodes, String javaOptions) throws IOException {
        return new Playground(this, directory, nodes, javaOptions);
    }

    /** Runs a workload that starts a cluster of its own, and returns the median of its trials. */
    double trialsMs(String workload, Path directory) throws IOException {
        return json(
                        Map.of(),
                        "bench " + workload,
                        "--dir",
                        directory.getParent().toString())
                .get("medianMs")
                .getAsDouble();
    }

    JsonObject json(Map<String, String> environment, String words, String... more)
            throws IOException {
        return JsonParser.parseString(run(environment, words + " -o json", more))
                .getAsJsonObject();
    }

    /** Runs raftctl with the words, which are split at spaces, and then with more arguments. */
    String run(Map<String, String> environment, String words, String... more) throws IOException {
        List<String> command = new ArrayList<>(List.of(launcher()));
        command.addAll(List.of((words + " -q").split(" ")));
        command.addAll(List.of(more));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        return Programs.output(builder);
    }

    String launcher() {
        return checkout.resolve("raftctl/bin/raftctl").toString();
    }
}
