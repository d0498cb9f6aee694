package io.raftd.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures raftd with many keys. Filling a store takes long, so all rounds share one cluster. */
final class LargeStores {
    private static final int VALUE_BYTES = 100;
    private static final Pattern PAUSE = Pattern.compile(" Pause .* ([0-9.]+)ms\\n");

    private final Path directory;
    private final Pace pace;
    private final Figures figures = new Figures("With values of " + VALUE_BYTES + " bytes");

    LargeStores(Path directory, Pace pace) {
        this.directory = directory;
        this.pace = pace;
    }

    Figures of(List<Raftd> versions, List<Integer> counts) throws Exception {
        for (int keys : counts) {
            // Ten million keys count as 2.3 GiB, and the state may take 3/8 of the heap.
            String heap = keys <= 1_000_000 ? "-Xmx1g" : "-Xmx6656m";
            for (Raftd version : versions) {
                String name = String.format(Locale.ROOT, "%s, %,d keys", version.name(), keys);
                Raftd raftd = new Raftd(name, version.checkout(), null, heap + " -Xlog:gc:stderr");
                try (Cluster cluster = new Cluster(raftd, directory)) {
                    write(raftd, cluster, keys);
                    restart(raftd, cluster);
                } catch (IOException e) {
                    if (version.equals(versions.get(0))) {
                        throw e;
                    }
                    // A fault of an older version must not cost the whole table.
                    System.err.println(name + ": some figures are missing: " + e.getMessage());
                }
            }
        }
        return figures;
    }

    private void write(Raftd raftd, Cluster cluster, int keys) throws Exception {
        String column = raftd.name();
        Workload load = new Workload(column, Workload.Kind.PUT, 768, 8, VALUE_BYTES, keys);
        cluster.createKeys(load);
        long term = term(raftd, cluster);
        for (int round = 0; round < pace.rounds(); round++) {
            ClosedLoop.Rate rate = cluster.load(
                    load,
                    pace.warmup().dividedBy(pace.rounds()),
                    pace.measured().multipliedBy(3));
            figures.add("Writes a second, 768 at a time", column, rate.perSecond());
            figures.add("99.9th percentile of their time (ms)", column, rate.p999Ms());
        }
        figures.add("Longest pause of the collector (ms)", column, longestPauseMs(cluster));
        figures.add("Elections", column, term(raftd, cluster) - term);
        figures.add("Memory of a node (MiB)", column, cluster.mostMemoryMib());
    }

    private static long term(Raftd raftd, Cluster cluster) throws IOException {
        return raftd.json(cluster.port(0), "leader show").get("term").getAsLong();
    }

    private static double longestPauseMs(Cluster cluster) throws IOException {
        double longest = 0;
        for (int node = 0; node < Subject.NODES; node++) {
            for (Matcher pause = PAUSE.matcher(Files.readString(cluster.output(node)));
                    pause.find(); ) {
                longest = Math.max(longest, Double.parseDouble(pause.group(1)));
            }
        }
        return longest;
    }

    /**
     * Times a follower from its start until it has loaded its snapshot and says that it is ready.
     */
    private void restart(Raftd raftd, Cluster cluster) throws IOException {
        raftd.json(cluster.port(0), "snapshot take --all --timeout 10m");
        int follower = (cluster.leader() + 1) % Subject.NODES;
        Path ready = Raftd.readyFile(cluster.data(follower));
        for (int round = 0; round < pace.rounds(); round++) {
            cluster.kill(follower);
            Files.delete(ready);
            long start = System.nanoTime();
            cluster.start(follower);
            Cluster.await(() -> Files.exists(ready));
            double seconds = (System.nanoTime() - start) / 1e9;
            figures.add("Restart from a new snapshot (s)", raftd.name(), seconds);
        }
    }
}
