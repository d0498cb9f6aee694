package io.raftd.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.fixture.LiveCluster;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Scan;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A {@link LiveCluster} whose nodes and clients communicate through a {@link RelayNetwork}, with
 * the checks that it must pass after faults.
 */
final class RelayedCluster extends LiveCluster {
    static final Duration ELECTION_TIMEOUT = Duration.ofMillis(400);

    private static final Duration SETTLED_WITHIN = Duration.ofSeconds(30);

    /** The size of a log file. It is small, so that a short test fills many files. */
    private static final long SEGMENT_BYTES = 64 << 10;

    /** The key and value used to check that writes succeed. */
    static final ByteString PROBE = ByteString.copyFromUtf8("probe");

    private final RelayNetwork network = new RelayNetwork();

    /** Allocates ports and relays, but starts no process. */
    RelayedCluster(Path directory, int size) throws IOException {
        this(directory, size, ELECTION_TIMEOUT);
    }

    RelayedCluster(Path directory, int size, Duration electionTimeout) throws IOException {
        super(
                null,
                "--election-timeout=" + electionTimeout.toMillis() + "ms",
                "--segment-size=" + SEGMENT_BYTES);
        keepFilesIn(directory);
        for (String node : ids(size)) {
            add(node);
            network.add(node, port(node).port());
        }
        String bootstrap = nodes().stream()
                .map(node -> node + "=" + network.address(node))
                .collect(Collectors.joining(","));
        nodes().forEach(node -> get(node).setExtraOptions(List.of("--bootstrap", bootstrap)));
    }

    RelayNetwork network() {
        return network;
    }

    /** Returns the node's own listening address, which bypasses its relay. */
    Endpoint port(String node) {
        return Endpoint.parse(get(node).address());
    }

    /** Kills a node, and checks that its data directory is intact. */
    void killAndVerify(String node) {
        get(node).kill();
        StoppedReplicas.checkIntact(get(node).data());
    }

    /** Returns a client that soon gives up on a silent node, and tries the next one. */
    ClusterClient client(Duration timeout) {
        return client(timeout, Duration.ofSeconds(1));
    }

    private ClusterClient client(Duration timeout, Duration dialTimeout) {
        List<Endpoint> all = nodes().stream().map(network::address).toList();
        return new ClusterClient(new ClientOptions(all, timeout, dialTimeout));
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
        // Every node must answer, and may first have to work off the connections of a flood.
        try (ClusterClient client = client(bound, bound)) {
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
            for (String node : nodes()) {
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
        for (String node : nodes()) {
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
        nodes().forEach(node -> get(node).signal("TERM"));
        nodes().forEach(node -> get(node).awaitEnd(0));
        StoppedReplicas.checkEqual(
                nodes().stream().map(node -> get(node).data()).toList(), upTo);
    }

    @Override
    public void close() {
        super.close();
        network.close();
    }
}
