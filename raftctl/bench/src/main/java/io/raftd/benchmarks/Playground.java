package io.raftd.benchmarks;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A cluster of raftd that {@code raftctl playground} runs, with the history on. */
final class Playground implements Subject.Cluster {
    private static final Pattern PAUSE = Pattern.compile(" Pause .* ([0-9.]+)ms\\n");

    private final Raftd raftd;
    private final Path directory;
    private final Path collectorLogs;
    private final Map<String, String> environment = new HashMap<>();

    Playground(Raftd raftd, Path directory, int nodes, String javaOptions) throws IOException {
        this.raftd = raftd;
        this.directory = directory;
        collectorLogs = Files.createTempDirectory(directory.getParent(), "gc");
        environment.put("RAFTCTL_TLS", "off");
        environment.put(
                "RAFTD_JAVA_OPTS", javaOptions + " -Xlog:gc:file=" + collectorLogs + "/%p.log");
        playground(("up --detach --base-port auto --nodes " + nodes + " "
                        + String.join(" ", raftd.options()))
                .strip());
        JsonObject access =
                raftd.json(environment, "playground env", "--dir", directory.toString());
        environment.put("RAFTCTL_ENDPOINTS", access.get("endpoints").getAsString());
        if (access.get("tls") instanceof JsonPrimitive tls) {
            environment.put("RAFTCTL_TLS", tls.getAsString());
        }
        // The first lock turns the history on, as the first watch or etcd call would.
        raftd.run(environment, "lock bench", "--", "true");
        raftd.run(environment, "kv put key value");
    }

    private String playground(String words) throws IOException {
        return raftd.run(environment, "playground " + words, "--dir", directory.toString());
    }

    @Override
    public Subject.Rate load(Workload workload, Duration warmup, Duration measured)
            throws IOException {
        String verb = switch (workload.kind) {
            case PUT -> "put";
            case GET -> "get";
            case STALE_GET -> "get --stale";
        };
        return bench(
                verb + " --inflight " + workload.inFlight + " --clients " + workload.connections
                        + " --size " + workload.valueBytes + " --keys " + workload.keys,
                warmup,
                measured);
    }

    Subject.Rate bench(String load, Duration warmup, Duration measured) throws IOException {
        JsonObject result = json("bench " + load + " --keep --timeout 10m --warmup "
                + warmup.toMillis() + "ms --duration " + measured.toMillis() + "ms");
        JsonObject latency = result.getAsJsonObject("latency");
        return new Subject.Rate(
                result.get("opsPerSecond").getAsDouble(),
                latency.get("p50Us").getAsDouble() / 1000,
                latency.get("p999Us").getAsDouble() / 1000);
    }

    /** Runs a verb of raftctl against this cluster. */
    JsonObject json(String words) throws IOException {
        return raftd.json(environment, words);
    }

    long term() throws IOException {
        return json("leader show").get("term").getAsLong();
    }

    /** Returns the longest pause that any node's garbage collector has made. */
    double longestPauseMs() throws IOException {
        double longest = 0;
        try (Stream<Path> logs = Files.list(collectorLogs)) {
            for (Path log : logs.toList()) {
                for (Matcher pause = PAUSE.matcher(Files.readString(log)); pause.find(); ) {
                    longest = Math.max(longest, Double.parseDouble(pause.group(1)));
                }
            }
        }
        return longest;
    }

    double restartSeconds() throws IOException {
        raftd.run(environment, "snapshot take --all --timeout 10m");
        playground("kill n1");
        long start = System.nanoTime();
        playground("start n1 --timeout 10m");
        return (System.nanoTime() - start) / 1e9;
    }

    @Override
    public OptionalDouble failoverMs(int trials) throws IOException {
        // W7 starts a cluster of its own, which takes no options.
        return raftd.options().length > 0
                ? OptionalDouble.empty()
                : OptionalDouble.of(raftd.trialsMs("W7 --trials " + trials, directory));
    }

    @Override
    public List<Long> pids() throws IOException {
        List<Long> pids = new ArrayList<>();
        for (JsonElement node : raftd.json(
                        environment, "playground status", "--dir", directory.toString())
                .getAsJsonArray("nodes")) {
            pids.add(node.getAsJsonObject().get("pid").getAsLong());
        }
        return pids;
    }

    @Override
    public List<String> readCommand() {
        return List.of(
                raftd.launcher(),
                "kv",
                "get",
                "key",
                "--endpoints=" + environment.get("RAFTCTL_ENDPOINTS"),
                "--tls=" + environment.get("RAFTCTL_TLS"));
    }

    @Override
    public void close() throws IOException {
        playground("destroy --yes");
        Programs.delete(collectorLogs);
    }
}
