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
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** The processes of a {@link Subject}. Closing kills them and deletes their data. */
final class Cluster implements AutoCloseable {
    /** The initial members, two that are added, and one that is restored from a backup. */
    static final int MAX_NODES = Subject.NODES + 3;

    private static final byte[] SMALL = new byte[1];

    /** The CPU time in a second below which the nodes count as idle. */
    private static final Duration IDLE = Duration.ofMillis(150);

    private final Subject subject;
    private final Path directory;
    private final Ports ports;
    private final Process[] nodes = new Process[MAX_NODES];

    /** Starts the nodes with their data in a new directory, and waits for the first write. */
    Cluster(Subject subject, Path directory) throws Exception {
        this(subject, directory, Ports.free());
        for (int node = 0; node < Subject.NODES; node++) {
            start(node);
        }
        try (Client client = subject.connect(port(leader()))) {
            await(() -> client.create("key", SMALL).thenApply(done -> true).get(10, SECONDS));
        }
    }

    private Cluster(Subject subject, Path directory, Ports ports) throws IOException {
        this.subject = subject;
        this.directory = Files.createDirectories(directory);
        this.ports = ports;
    }

    /** Returns a cluster with a new directory, whose nodes the caller starts. */
    static Cluster unstarted(Subject subject, Path directory) throws IOException {
        return new Cluster(subject, directory, Ports.free());
    }

    /** Returns the command of a node, as if it were an initial member. */
    ProcessBuilder command(int node) throws IOException {
        return subject.command(node, data(node), ports);
    }

    void start(int node) throws IOException {
        start(node, command(node));
    }

    void start(int node, ProcessBuilder command) throws IOException {
        nodes[node] = command.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output(node).toFile())
                .start();
    }

    void kill(int node) {
        nodes[node].destroyForcibly().onExit().join();
    }

    /** Ends a node with SIGTERM. */
    void stop(int node) {
        nodes[node].destroy();
        nodes[node].onExit().join();
    }

    void killAll() {
        started().forEach(node -> node.destroyForcibly().onExit().join());
    }

    private Stream<Process> started() {
        return Stream.of(nodes).filter(Objects::nonNull);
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

    int peerPort(int node) {
        return ports.peer(node);
    }

    /** Waits for a condition. An exception means that a node does not answer yet. */
    static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(5, MINUTES).ignoreExceptions().until(condition);
    }

    /** Works like {@link #await(Callable)}, but looks at once and then at this interval. */
    static void await(Duration interval, Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(5, MINUTES)
                .pollDelay(Duration.ZERO)
                .pollInterval(interval)
                .ignoreExceptions()
                .until(condition);
    }

    /** Waits for a second in which the nodes do next to nothing. */
    void awaitIdle() {
        Duration[] used = {cpuTime()};
        Awaitility.await().atMost(5, MINUTES).pollInterval(1, SECONDS).until(() -> {
            Duration before = used[0];
            used[0] = cpuTime();
            return used[0].minus(before).compareTo(IDLE) < 0;
        });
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
        return new ClosedLoop.Usage(cpuTime(), Programs.writtenBytes(pids()));
    }

    private Duration cpuTime() {
        return started()
                .filter(Process::isAlive)
                .map(node -> node.info().totalCpuDuration().orElseThrow())
                .reduce(Duration.ZERO, Duration::plus);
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
        return started().map(Process::pid).toList();
    }

    List<String> verb(String words) {
        return subject.verb(port(leader()), words);
    }

    @Override
    public void close() throws IOException {
        killAll();
        Programs.delete(directory);
    }
}
