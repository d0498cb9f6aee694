package io.raftd.benchmarks;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** The three processes of a {@link Subject}. Closing kills them and deletes their data. */
final class Cluster implements AutoCloseable {
    private static final byte[] SMALL = new byte[1];

    private final Subject subject;
    private final Path directory;
    private final Ports ports = Ports.free();
    private final Process[] nodes = new Process[Subject.NODES];

    /** Starts the nodes with their data in a new directory, and waits for the first write. */
    Cluster(Subject subject, Path directory) throws Exception {
        this.subject = subject;
        this.directory = Files.createDirectories(directory);
        for (int node = 0; node < Subject.NODES; node++) {
            start(node);
        }
        subject.prepare(port(leader()));
        try (Client client = subject.connect(port(leader()))) {
            await(() -> client.create("key", SMALL).thenApply(done -> true).get(10, SECONDS));
        }
    }

    void start(int node) throws IOException {
        nodes[node] = subject.command(node, data(node), ports)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output(node).toFile())
                .start();
    }

    void kill(int node) {
        nodes[node].destroyForcibly().onExit().join();
    }

    Path data(int node) {
        return directory.resolve("n" + node);
    }

    Path output(int node) {
        return Path.of(data(node) + ".log");
    }

    int port(int node) {
        return ports.client(node);
    }

    /** Waits for a condition. An exception means that a node does not answer yet. */
    static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(5, MINUTES).ignoreExceptions().until(condition);
    }

    int leader() {
        int[] node = {0};
        await(() -> subject.leads(port(node[0] = (node[0] + 1) % Subject.NODES)));
        return node[0];
    }

    void createKeys(Workload workload) throws IOException {
        try (ClosedLoop loop = connect(workload)) {
            loop.createKeys();
        }
    }

    ClosedLoop.Rate load(Workload workload, Duration ramp, Duration measured) throws Exception {
        try (ClosedLoop loop = connect(workload)) {
            return loop.run(ramp, measured, this::usage);
        }
    }

    private ClosedLoop connect(Workload workload) throws IOException {
        int leader = leader();
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < workload.clients(); i++) {
            int node = workload.kind() == Workload.Kind.STALE_GET ? i % Subject.NODES : leader;
            clients.add(subject.connect(port(node)));
        }
        return new ClosedLoop(workload, clients);
    }

    ClosedLoop.Usage usage() throws IOException {
        Duration cpuTime = Stream.of(nodes)
                .map(node -> node.info().totalCpuDuration().orElseThrow())
                .reduce(Duration.ZERO, Duration::plus);
        return new ClosedLoop.Usage(cpuTime, Programs.writtenBytes(pids()));
    }

    /** Returns the median time from killing the leader to the next successful write. */
    double failoverMs(int trials) throws Exception {
        List<Double> times = new ArrayList<>();
        for (int trial = 0; trial < trials; trial++) {
            int leader = leader();
            try (Client one = subject.connect(port((leader + 1) % Subject.NODES));
                    Client other = subject.connect(port((leader + 2) % Subject.NODES))) {
                awaitRead(one);
                awaitRead(other);
                times.add(killAndWrite(leader, List.of(one, other)));
            }
            start(leader);
            try (Client back = subject.connect(port(leader))) {
                awaitRead(back);
            }
        }
        return Figures.median(times);
    }

    private static void awaitRead(Client client) {
        await(() -> client.get("key").thenApply(value -> true).get(3, SECONDS));
    }

    /** Sends a write to each survivor every 10 ms, and returns the time until one succeeds. */
    private double killAndWrite(int leader, List<Client> survivors) throws Exception {
        CompletableFuture<Long> written = new CompletableFuture<>();
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        long killed = System.nanoTime();
        kill(leader);
        try {
            for (Client client : survivors) {
                Runnable write = () ->
                        client.put("key", SMALL).thenRun(() -> written.complete(System.nanoTime()));
                timer.scheduleAtFixedRate(write, 0, 10, MILLISECONDS);
            }
            return (written.get(1, MINUTES) - killed) / 1e6;
        } finally {
            timer.shutdownNow();
        }
    }

    /** Returns the resident memory of the largest node. */
    double mostMemoryMib() throws IOException {
        return Programs.mostMemoryMib(pids(), "VmRSS");
    }

    /** The same without mapped files, such as etcd's database, which the kernel can take back. */
    double mostAnonymousMemoryMib() throws IOException {
        return Programs.mostMemoryMib(pids(), "RssAnon");
    }

    private List<Long> pids() {
        return Stream.of(nodes).map(Process::pid).toList();
    }

    List<String> verb(String words) {
        return subject.verb(port(leader()), words);
    }

    @Override
    public void close() throws IOException {
        for (int node = 0; node < Subject.NODES; node++) {
            kill(node);
        }
        Programs.delete(directory);
    }
}
