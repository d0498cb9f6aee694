package io.raftd.cluster;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.raftd.fixture.EtcdTestClient.BOUND;
import static io.raftd.fixture.EtcdTestClient.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.raftd.client.ClusterClient;
import io.raftd.etcd.client.GrpcStream;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.PutResponse;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.etcd.wire.WatchEvent;
import io.raftd.etcd.wire.WatchResponse;
import io.raftd.fixture.EtcdTestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a follower serves etcd's API when the leader fails. */
class EtcdFailoverIT {
    private static final int WRITES = 300;

    /**
     * This timeout is long enough that a short stall of the machine causes no election. It is also
     * short enough for a failover, which can take two timeouts. The failover must finish within 7
     * s, because a follower stops retrying a request after that time.
     */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(2);

    @TempDir
    private Path directory;

    @Test
    void followerRepeatsNoWriteAndLosesNoEvent() throws Exception {
        try (RelayedCluster cluster = new RelayedCluster(directory, 3, ELECTION_TIMEOUT)) {
            cluster.launchAll();
            cluster.awaitReady();
            String leader = cluster.leader();
            List<String> followers = cluster.nodes().stream()
                    .filter(node -> !node.equals(leader))
                    .toList();
            try (EtcdTestClient client = EtcdTestClient.connect(cluster.port(followers.get(0)))) {
                var watch = client.watch("k/", WatchCreateRequest.newBuilder());
                long lease = client.grant(0, 60).getID();
                // On a slow machine, loading the classes for these first calls can cause an
                // election.
                try (ClusterClient operator = cluster.client(BOUND)) {
                    await().atMost(BOUND).until(() -> operator.transfer(leader).ok());
                }
                List<CompletableFuture<PutResponse>> writes = new ArrayList<>();
                for (int i = 0; i < WRITES; i++) {
                    writes.add(client.grpc()
                            .callAsync(
                                    "/etcdserverpb.KV/Put",
                                    PutRequest.newBuilder()
                                            .setKey(copyFromUtf8("k/" + i))
                                            .build(),
                                    PutResponse.parser()));
                    if (i == WRITES / 2) {
                        await().atMost(BOUND)
                                .pollInterval(Duration.ofMillis(1))
                                .until(writes.get(0)::isDone);
                        // A frozen leader keeps its connections open, so the follower has to give
                        // up by itself.
                        cluster.get(leader).pause();
                    }
                }
                assertThat(client.keepAlive(lease).getTTL()).isEqualTo(60);
                await().atMost(BOUND)
                        .until(() -> writes.stream().allMatch(CompletableFuture::isDone));
                assertEachAtMostOnce(writes, watch, client.put("k/last", 1));
                client.grpc().setMetadata("hasleader", "true");
                var impatient = client.watch("k/", WatchCreateRequest.newBuilder());
                cluster.killAndVerify(followers.get(1));
                assertThatThrownBy(() -> next(impatient)).hasMessage("etcdserver: no leader");
                assertThatThrownBy(client::status).hasMessage("etcdserver: no leader");
                client.grpc().setMetadata("hasleader", "false");
                assertThat(client.range(EtcdTestClient.prefix("k/last")
                                        .setSerializable(true)
                                        .build())
                                .getCount())
                        .isOne();
            }
            assertWatchWaitsForALeaderAfterRestart(cluster, followers.get(0));
        }
    }

    private static void assertWatchWaitsForALeaderAfterRestart(RelayedCluster cluster, String node)
            throws Exception {
        cluster.killAndVerify(node);
        cluster.get(node).launch();
        try (EtcdTestClient client = await().atMost(BOUND)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> EtcdTestClient.connect(cluster.port(node)), connected -> true)) {
            client.grpc().setMetadata("hasleader", "true");
            var stream = client.watches();
            assertThatThrownBy(client::status).hasMessage("etcdserver: no leader");
            // The stream is still open. If the node had refused the stream at once, that error
            // would have arrived before the error of the status call.
            assertThatThrownBy(() -> stream.next(Duration.ZERO))
                    .hasMessageStartingWith("no answer");
            assertThatThrownBy(() -> next(stream)).hasMessage("etcdserver: no leader");
        }
    }

    private static void assertEachAtMostOnce(
            List<CompletableFuture<PutResponse>> writes, GrpcStream<WatchResponse> watch, long last)
            throws Exception {
        Map<String, Long> revisions = new HashMap<>();
        for (long expected = 2; expected <= last; ) {
            for (WatchEvent event : next(watch).getEventsList()) {
                assertThat(event.getKv().getModRevision()).isEqualTo(expected);
                assertThat(revisions.put(event.getKv().getKey().toStringUtf8(), expected++))
                        .isNull();
            }
        }
        assertThat(writes).anyMatch(CompletableFuture::isCompletedExceptionally);
        for (int i = 0; i < WRITES; i++) {
            if (writes.get(i).isCompletedExceptionally()) {
                assertThatThrownBy(writes.get(i)::join)
                        .hasRootCauseMessage("etcdserver: request timed out");
            } else {
                assertThat(revisions)
                        .containsEntry(
                                "k/" + i, writes.get(i).join().getHeader().getRevision());
            }
        }
    }
}
