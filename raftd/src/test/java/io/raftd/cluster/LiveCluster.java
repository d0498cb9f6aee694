package io.raftd.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftd.DaemonProcess;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Scan;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A test cluster of real raftd processes that communicate through a {@link RelayNetwork}. Its
 * directory holds each node's output and data. Closing the cluster kills all processes.
 */
final class LiveCluster implements AutoCloseable {
    static final Duration ELECTION_TIMEOUT = Duration.ofMillis(400);

    private static final Duration SETTLED_WITHIN = Duration.ofSeconds(30);

    /** The size of a log file. It is small, so that a short test fills many files. */
    private static final long SEGMENT_BYTES = 64 << 10;

    /** The key and value used to check that writes succeed. */
    static final ByteString PROBE = ByteString.copyFromUtf8("probe");

    private final Path directory;
    private final Duration electionTimeout;
    private final RelayNetwork network = new RelayNetwork();
    private final List<String> nodes;
    private final Map<String, Endpoint> ports = new HashMap<>();
    private final Map<String, DaemonProcess> processes = new HashMap<>();

    /** Allocates ports and relays, but starts no process. */
    LiveCluster(Path directory, int size) throws IOException {
        this(directory, size, ELECTION_TIMEOUT);
    }

    LiveCluster(Path directory, int size, Duration electionTimeout) throws IOException {
        this.electionTimeout = electionTimeout;
        this.directory = Files.createDirectories(directory);
        nodes = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
        for (String node : nodes) {
            int port = DaemonProcess.freePort();
            ports.put(node, new Endpoint("127.0.0.1", port));
            network.add(node, port);
        }
    }

    List<String> nodes() {
        return nodes;
    }

    RelayNetwork network() {
        return network;
    }

    Path directory() {
        return directory;
    }

    Path data(String node) {
        return directory.resolve(node).resolve("data");
    }

    /** Returns the node's own listening address, which bypasses its relay. */
    Endpoint port(String node) {
        return Objects.requireNonNull(ports.get(node));
    }

    void startAll() {
        nodes.forEach(this::start);
    }

    void start(String node) {
        start(node, List.of());
    }

    /** Starts a node under a {@code wrapper} command, such as strace. */
    void start(String node, List<String> wrapper) {
        String bootstrap = nodes.stream()
                .map(n -> n + "=" + network.address(n))
                .collect(Collectors.joining(","));
        DaemonProcess started = new DaemonProcess(
                directory,
                node + "-",
                wrapper,
                "--id=" + node,
                "--listen=" + port(node),
                "--data=" + data(node),
                "--bootstrap=" + bootstrap,
                "--election-timeout=" + electionTimeout.toMillis() + "ms",
                "--segment-size=" + SEGMENT_BYTES);
        DaemonProcess earlier = processes.put(node, started);
        if (earlier != null && earlier.isAlive()) {
            started.close();
            processes.put(node, earlier);
            throw new IllegalStateException(node + " is already running");
        }
    }

    DaemonProcess process(String node) {
        DaemonProcess process = processes.get(node);
        if (process == null) {
            throw new IllegalStateException(node + " was never started");
        }
        return process;
    }

    void awaitReady() {
        processes.values().forEach(DaemonProcess::awaitReady);
    }

    /** Sends a signal to the node's process. The name has no SIG prefix, as in "TERM". */
    void signal(String node, String name) {
        try {
            process(node).signal(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Kills a node, waits for it to exit and checks that its data directory is intact. */
    void kill(String node) {
        process(node).close();
        StoppedReplicas.checkIntact(data(node));
    }

    /** Waits until the node is ready, and then stops it with SIGTERM. */
    void stop(String node) {
        process(node).awaitReady();
        signal(node, "TERM");
        awaitExit(node, 0);
    }

    /** Waits for the node to exit and checks its exit code. */
    void awaitExit(String node, int exitCode) {
        try {
            assertThat(process(node).exitCode()).as(process(node).err()).isEqualTo(exitCode);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    ClusterClient client(Duration timeout) {
        List<Endpoint> all = nodes.stream().map(network::address).toList();
        return new ClusterClient(new ClientOptions(all, timeout, Duration.ofSeconds(1)));
    }

    /** Asserts that a write succeeds within the bound. Returns how long the write took, in ms. */
    long awaitWritable(Duration bound) {
        long begin = System.nanoTime();
        try (ClusterClient client = client(bound)) {
            Outcome outcome = client.put(PROBE, PROBE);
            assertThat(outcome.ok())
                    .as("a write within %s of the last fault: %s", bound, outcome)
                    .isTrue();
        }
        return (System.nanoTime() - begin) / 1_000_000;
    }

    /** Waits until exactly one node reports that it is the leader, and returns that node. */
    String leader() {
        try (ClusterClient client = client(SETTLED_WITHIN)) {
            return await().atMost(SETTLED_WITHIN)
                    // A node that is still starting does not answer yet.
                    .ignoreExceptionsInstanceOf(AssertionError.class)
                    .until(
                            () -> statuses(client).stream()
                                    .filter(s -> s.getRole().equals("leader"))
                                    .map(Status::getNode)
                                    .toList(),
                            leaders -> leaders.size() == 1)
                    .get(0);
        }
    }

    /**
     * Waits until all nodes have the same applied index, and returns that index. Asserts that their
     * state digests and contents are equal.
     */
    long awaitEqual(Duration bound) {
        try (ClusterClient client = client(Duration.ofSeconds(5))) {
            await().atMost(bound)
                    .until(() -> statuses(client).stream()
                                    .map(Status::getAppliedIndex)
                                    .distinct()
                                    .count()
                            == 1);
            List<Status> statuses = statuses(client);
            assertThat(statuses)
                    .extracting(Status::getDigestIndex)
                    .containsOnly(statuses.get(0).getDigestIndex());
            assertThat(statuses)
                    .extracting(Status::getStateDigest)
                    .containsOnly(statuses.get(0).getStateDigest());
            List<ByteString> contents = new ArrayList<>();
            Request scan = Request.newBuilder()
                    .setScan(Scan.newBuilder().setStale(true))
                    .build();
            for (String node : nodes) {
                Outcome outcome = client.ask(node, scan);
                assertThat(outcome.ok()).as("scan at %s: %s", node, outcome).isTrue();
                contents.add(outcome.response().getPage().toByteString());
            }
            assertThat(contents).containsOnly(contents.get(0));
            return statuses.get(0).getAppliedIndex();
        }
    }

    private List<Status> statuses(ClusterClient client) {
        Request query =
                Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();
        List<Status> statuses = new ArrayList<>();
        for (String node : nodes) {
            Outcome outcome = client.ask(node, query);
            assertThat(outcome.ok()).as("status of %s: %s", node, outcome).isTrue();
            statuses.add(outcome.response().getStatus());
        }
        return statuses;
    }

    /**
     * Stops all nodes with SIGTERM, and checks that their logs are intact and equal up to an index.
     */
    void stopAll(long upTo) {
        nodes.forEach(node -> signal(node, "TERM"));
        nodes.forEach(node -> awaitExit(node, 0));
        StoppedReplicas.checkEqual(nodes.stream().map(this::data).toList(), upTo);
    }

    @Override
    public void close() {
        processes.values().forEach(DaemonProcess::close);
        network.close();
    }
}
