package io.raftd.benchmarks;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** The three processes of a {@link Peer}. */
final class PeerCluster implements Subject.Cluster {
    private static final byte[] SMALL = new byte[1];

    private final Peer peer;
    private final Path directory;
    private final Peer.Ports ports = freePorts();
    private final Process[] nodes = new Process[Peer.NODES];
    private boolean filled;

    PeerCluster(Peer peer, Path directory) throws Exception {
        this.peer = peer;
        this.directory = Files.createDirectories(directory);
        for (int node = 0; node < Peer.NODES; node++) {
            start(node);
        }
        try (Peer.Client client = peer.connect(ports.client(leader()))) {
            await(() -> client.create("key", SMALL).thenApply(done -> true).get(10, SECONDS));
        }
    }

    private static Peer.Ports freePorts() throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        for (int i = 0; i < 3 * Peer.NODES; i++) {
            sockets.add(new ServerSocket(0));
        }
        for (ServerSocket socket : sockets) {
            socket.close();
        }
        return new Peer.Ports(sockets.stream().map(ServerSocket::getLocalPort).toList());
    }

    private void start(int node) throws IOException {
        Path data = directory.resolve("n" + node);
        nodes[node] = new ProcessBuilder(peer.command(node, data, ports))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Path.of(data + ".log").toFile())
                .start();
    }

    /** Waits for a condition. An exception means that a node does not answer yet. */
    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(2, MINUTES).ignoreExceptions().until(condition);
    }

    private int leader() {
        int[] node = {0};
        await(() -> peer.leads(ports.client(node[0] = (node[0] + 1) % Peer.NODES)));
        return node[0];
    }

    @Override
    public Subject.Rate load(Workload workload, Duration warmup, Duration measured)
            throws Exception {
        int leader = leader();
        List<Peer.Client> clients = new ArrayList<>();
        try {
            for (int i = 0; i < workload.connections; i++) {
                int node = workload.kind == Workload.Kind.STALE_GET ? i % Peer.NODES : leader;
                clients.add(peer.connect(ports.client(node)));
            }
            ClosedLoop loop = new ClosedLoop(workload, clients);
            if (!filled) {
                loop.createKeys();
                filled = true;
            }
            return loop.run(warmup, measured);
        } finally {
            clients.forEach(Peer.Client::close);
        }
    }

    @Override
    public OptionalDouble failoverMs(int trials) throws Exception {
        List<Double> times = new ArrayList<>();
        for (int trial = 0; trial < trials; trial++) {
            int leader = leader();
            try (Peer.Client one = peer.connect(ports.client((leader + 1) % Peer.NODES));
                    Peer.Client other = peer.connect(ports.client((leader + 2) % Peer.NODES))) {
                awaitRead(one);
                awaitRead(other);
                times.add(killAndWrite(nodes[leader], List.of(one, other)));
            }
            start(leader);
            try (Peer.Client back = peer.connect(ports.client(leader))) {
                awaitRead(back);
            }
        }
        return OptionalDouble.of(Figures.median(times));
    }

    private static void awaitRead(Peer.Client client) {
        await(() -> client.get("key").thenApply(value -> true).get(3, SECONDS));
    }

    /** Sends a write to each survivor every 10 ms, and returns the time until one succeeds. */
    private static double killAndWrite(Process leader, List<Peer.Client> survivors)
            throws Exception {
        CompletableFuture<Long> written = new CompletableFuture<>();
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        long killed = System.nanoTime();
        leader.destroyForcibly().waitFor();
        try {
            for (Peer.Client client : survivors) {
                Runnable write = () ->
                        client.put("key", SMALL).thenRun(() -> written.complete(System.nanoTime()));
                timer.scheduleAtFixedRate(write, 0, 10, MILLISECONDS);
            }
            return (written.get(1, MINUTES) - killed) / 1e6;
        } finally {
            timer.shutdownNow();
        }
    }

    @Override
    public List<Long> pids() {
        return Stream.of(nodes).map(Process::pid).toList();
    }

    @Override
    public List<String> readCommand() {
        return peer.readCommand(ports.client(leader()));
    }

    @Override
    public void close() throws IOException {
        Stream.of(nodes).forEach(node -> node.destroyForcibly().onExit().join());
        Programs.delete(directory);
    }
}
