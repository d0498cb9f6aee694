package io.raftd.benchmarks;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Times the jobs that an operator waits for, such as a backup or the addition of a member. Each
 * system gets a new cluster in each round, and the same keys through etcd's API.
 */
final class Jobs {
    private static final String PREFIX = "app/";
    private static final int VALUE_BYTES = 1000;

    /** The most puts that etcd accepts in a transaction. */
    private static final int PUTS_AT_ONCE = 128;

    private static final int WRITERS = 4;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /** etcd refuses a new member until all others have been connected for 5 s. */
    private static final Duration CONNECTED = Duration.ofSeconds(6);

    /** The idle time before the second addition, in which a system may take a snapshot. */
    private static final Duration QUIET = Duration.ofMinutes(1);

    private static final int ADDED = Subject.NODES;
    private static final int ADDED_LATER = Subject.NODES + 1;
    private static final int RESTORED = Subject.NODES + 2;

    private final Path directory;
    private final Pace pace;
    private final int keys;
    private final Figures times;
    private final Figures waits;

    private interface Job {
        void run() throws Exception;
    }

    Jobs(Path directory, Pace pace, int megabytes) {
        this.directory = directory;
        this.pace = pace;
        keys = Math.multiplyExact(megabytes, 1_000_000 / VALUE_BYTES);
        String size = String.format(Locale.ROOT, "%,d MB", megabytes);
        times = new Figures("Time with " + size + " (s)");
        waits = new Figures("Another client's longest wait with " + size + " (s)");
    }

    List<Figures> of(List<Operator> operators) throws Exception {
        // This loads the client's classes, and the programs into the page cache.
        for (Operator operator : operators) {
            try (Cluster cluster = Cluster.unstarted(operator.subject(), directory)) {
                found(cluster);
            }
        }
        for (int round = 0; round < pace.rounds(); round++) {
            for (Operator operator : pace.rotated(operators, round)) {
                try (Cluster cluster = Cluster.unstarted(operator.subject(), directory)) {
                    measure(operator, cluster);
                }
            }
        }
        return List.of(times, waits);
    }

    private void measure(Operator operator, Cluster cluster) throws Exception {
        Round round = new Round(operator.subject().name(), cluster);
        Path backup = directory.resolve("backup");
        round.alone("Create a cluster, and write", () -> found(cluster));
        fill(cluster.port(cluster.leader()));
        int leader = cluster.leader();
        int port = cluster.port(leader);
        int follower = (leader + 1) % Subject.NODES;
        Thread.sleep(CONNECTED.toMillis());
        round.beside(port, "Add a voter, until it reads", () -> {
            operator.addVoter(cluster, port, ADDED);
            awaitRead(cluster.port(ADDED));
        });
        Thread.sleep(QUIET.toMillis());
        round.beside(port, "The same after a quiet minute", () -> {
            operator.addVoter(cluster, port, ADDED_LATER);
            awaitRead(cluster.port(ADDED_LATER));
        });
        round.beside(port, "Save a backup", () -> Programs.run(operator.save(port, backup)));
        round.beside(port, "Verify a backup", () -> Programs.run(operator.verify(backup)));
        round.beside(port, "List all keys", () -> Programs.run(operator.list(port, PREFIX)));
        round.beside(port, "Restart a follower, until it reads", () -> {
            cluster.stop(follower);
            cluster.start(follower);
            awaitRead(cluster.port(follower));
        });
        cluster.stop(ADDED);
        cluster.stop(ADDED_LATER);
        round.beside(port, "Delete all keys", () -> {
            operator.delete(port, PREFIX);
            awaitRead(port);
        });
        List<String> batches = operator.deleteInBatches(port, PREFIX);
        if (!batches.isEmpty()) {
            fill(port);
            round.beside(port, "Delete all keys in batches", () -> Programs.run(batches));
        }
        cluster.killAll();
        round.alone("Restore a new node, until it reads", () -> {
            operator.restore(cluster, backup, RESTORED);
            awaitRead(cluster.port(RESTORED));
        });
    }

    /** Times jobs on one cluster. Each begins when the work that others have left is done. */
    private final class Round {
        private final String column;
        private final Cluster cluster;

        Round(String column, Cluster cluster) {
            this.column = column;
            this.cluster = cluster;
        }

        void alone(String row, Job job) throws Exception {
            settle();
            time(row, job);
        }

        /** Times a job while another client writes through this port. */
        void beside(int port, String row, Job job) throws Exception {
            settle();
            try (Bystander bystander = new Bystander(port)) {
                time(row, job);
                waits.add(row, column, bystander.end());
            }
        }

        private void settle() throws IOException {
            cluster.awaitIdle();
            Programs.run(List.of("sync", "--file-system", directory.toString()));
        }

        private void time(String row, Job job) throws Exception {
            long start = System.nanoTime();
            job.run();
            times.add(row, column, (System.nanoTime() - start) / 1e9);
        }
    }

    private static void found(Cluster cluster) throws IOException {
        for (int node = 0; node < Subject.NODES; node++) {
            cluster.start(node);
        }
        awaitAnswer(cluster.port(0), client -> client.put("key", new byte[1]));
    }

    private static void awaitRead(int port) {
        awaitAnswer(port, client -> client.get("key"));
    }

    /** Repeats a call until it succeeds. A gRPC channel is costly, so it waits for an open port. */
    private static void awaitAnswer(int port, Function<Client, CompletableFuture<?>> call) {
        Cluster.await(POLL_INTERVAL, () -> {
            new Socket("127.0.0.1", port).close();
            try (Client client = new EtcdClient(port, null)) {
                call.apply(client).join();
                return true;
            }
        });
    }

    /** Writes the keys in transactions, and repeats those that a busy node refuses. */
    private void fill(int port) throws IOException {
        Random random = new Random(keys);
        try (EtcdClient client = new EtcdClient(port, null)) {
            for (int next = 0; next < keys; ) {
                List<Map<String, byte[]>> pending = new ArrayList<>();
                for (; next < keys && pending.size() < WRITERS; next += PUTS_AT_ONCE) {
                    pending.add(items(next, Math.min(keys, next + PUTS_AT_ONCE), random));
                }
                if (!putAll(client, pending)) {
                    Cluster.await(() -> putAll(client, pending));
                }
            }
        }
    }

    /** Sends the transactions together, and removes those that succeed from the list. */
    private static boolean putAll(EtcdClient client, List<Map<String, byte[]>> pending) {
        List<CompletableFuture<Boolean>> answers = pending.stream()
                .map(items -> client.putAll(items).handle((answer, failure) -> failure == null))
                .toList();
        for (int i = answers.size() - 1; i >= 0; i--) {
            if (answers.get(i).join()) {
                pending.remove(i);
            }
        }
        return pending.isEmpty();
    }

    /** Returns keys with random text as their values. */
    private static Map<String, byte[]> items(int from, int to, Random random) {
        Map<String, byte[]> items = new LinkedHashMap<>();
        byte[] noise = new byte[VALUE_BYTES / 4 * 3];
        for (int i = from; i < to; i++) {
            random.nextBytes(noise);
            items.put(
                    String.format(Locale.ROOT, "%s%09d", PREFIX, i),
                    Base64.getEncoder().encode(noise));
        }
        return items;
    }
}
