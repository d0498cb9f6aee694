package io.raftctl.lab.bench;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Option;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.lab.playground.LocalNode;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Get;
import io.raftd.protocol.wire.Request;
import io.raftd.text.Phrases;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * {@code raftctl bench W8}: restarts a follower of a temporary cluster, and measures the time until
 * it answers a linearizable read.
 */
final class BenchRestartCommand extends Verb {
    private static final ByteString MARKER = ByteString.copyFromUtf8("bench/marker");
    private static final Request READ =
            Request.newBuilder().setGet(Get.newBuilder().setKey(MARKER)).build();

    private static final Duration FILL_TIME = Duration.ofHours(1);
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Duration ATTEMPT = Duration.ofSeconds(3);
    private static final int MAX_ENTRIES = 1_000_000_000;
    private static final int MAX_TRIALS = 1000;

    private final Value<Integer> entries = syntax.integer(
                    "--entries N", "number of writes that fill the log (default 200000)")
            .orElse(200_000);
    private final Value<Integer> trials =
            syntax.integer("--trials N", "number of measurements (default 3)").orElse(3);
    private final Option<Path> dir = syntax.path("--dir DIR", """
            create the temporary cluster under DIR (default: the system's temporary directory)
            """);

    BenchRestartCommand() {
        super(Effect.CHANGES_LOCAL, """
                Measure how long a node takes to start
                Starts a temporary cluster and fills its log. Then kills a follower and starts it
                again. Measures the time until the follower returns the latest write in a
                linearizable read. Deletes the cluster at the end.
                $ raftctl bench W8
                $ raftctl bench W8 --entries 1000000 -o json
                """);
    }

    @Override
    protected void run() {
        LoadOptions.check("--entries", entries.get(), 1, MAX_ENTRIES);
        LoadOptions.check("--trials", trials.get(), 1, MAX_TRIALS);
        List<Long> times = new ArrayList<>();
        try (BenchCluster cluster = BenchCluster.start(globals(), dir.get())) {
            fill(cluster);
            for (int trial = 1; trial <= trials.get(); trial++) {
                times.add(TimeUnit.NANOSECONDS.toMillis(trial(cluster)));
                globals()
                        .say("Trial " + trial + " of " + trials.get() + ": " + times.getLast()
                                + " ms");
            }
        }
        String text = "median " + TimingReport.median(times) + " ms from start to first read, with "
                + entryCount() + "\nTrials: " + Phrases.and(times) + " ms";
        print(new TimingReport(
                "W8", "restart", "Ms", times, text, json -> json.put("entries", entries.get())));
    }

    private String entryCount() {
        return Phrases.count(entries.get(), "entry", "entries");
    }

    private void fill(BenchCluster cluster) {
        globals().say("Writing " + entryCount() + " first");
        LoadPlan wide = BenchWorkloadCommand.plan("W3", FILL_TIME);
        LoadPlan plan = wide.of(entries.get(), wide.clients(), wide.size(), wide.keys());
        LoadResult filled = new LoadRun(globals(), cluster.reach(), plan.keys(), plan.size())
                .apply(plan, "Writing");
        if (filled.cause() != null) {
            throw new Failure(
                            filled.cause(),
                            "cannot write " + entryCount() + ": "
                                    + filled.cause().cause())
                    .withNext(BenchCluster.RETRY);
        }
    }

    private static long trial(BenchCluster cluster) {
        ByteString mark = ByteString.copyFromUtf8("m" + System.nanoTime());
        Failure.check(cluster.client().put(MARKER, mark));
        LocalNode leader = cluster.leader();
        LocalNode victim = cluster.nodes().stream()
                .filter(node -> !node.id().equals(leader.id()))
                .findFirst()
                .orElseThrow();
        awaitMark(victim, mark);
        cluster.kill(victim);
        long start = System.nanoTime();
        CompletableFuture<Void> started = CompletableFuture.runAsync(() -> cluster.start(victim));
        BenchCluster.await(BOUND, victim.id() + " is not listening", () -> {
            if (started.isCompletedExceptionally()) {
                join(started);
            }
            return listens(victim);
        });
        awaitMark(victim, mark);
        long time = System.nanoTime() - start;
        join(started);
        return time;
    }

    private static void join(CompletableFuture<Void> started) {
        try {
            started.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static boolean listens(LocalNode node) {
        Endpoint endpoint = Endpoint.parse(node.address());
        try (Socket socket = new Socket(endpoint.host(), endpoint.port())) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Reads the marker key from {@code node} repeatedly until the value equals {@code mark}. */
    private static void awaitMark(LocalNode node, ByteString mark) {
        List<Endpoint> alone = List.of(Endpoint.parse(node.address()));
        try (ClusterClient client = new ClusterClient(new ClientOptions(alone, ATTEMPT, ATTEMPT))) {
            BenchCluster.await(BOUND, node.id() + " did not return the latest write", () -> {
                Outcome outcome = client.ask(node.address(), READ, ATTEMPT);
                return outcome.ok() && outcome.body().equals(mark);
            });
        }
    }
}
