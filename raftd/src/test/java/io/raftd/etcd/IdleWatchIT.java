package io.raftd.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.raftd.fixture.EtcdTestClient.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.raftd.etcd.wire.WatchRequest;
import io.raftd.etcd.wire.WatchResponse;
import io.raftd.fixture.EtcdTestClient;
import io.raftd.fixture.LiveCluster;
import io.raftd.protocol.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An etcd client that reconnects after the node has dropped the revision of its watch. */
class IdleWatchIT {
    @RegisterExtension
    final LiveCluster cluster = new LiveCluster(null, "--history=1s", "--max-state=16MiB");

    @Test
    void watchOfAQuietKeyResumesButNotFromANegativeRevision() throws Exception {
        cluster.bootstrap(1);
        try (var node = EtcdTestClient.connect(Endpoint.parse(cluster.address(1)))) {
            await().atMost(EtcdTestClient.BOUND).until(() -> node.status().getLeader() != 0);
            long first = node.put("leader", 1);
            var old = EtcdTestClient.prefix("leader").setRevision(first).build();
            await().atMost(EtcdTestClient.BOUND).untilAsserted(() -> {
                node.put("other", 200_000);
                assertThatThrownBy(() -> node.range(old)).hasMessageContaining("compacted");
            });
            long second = node.put("leader", 2);

            WatchRequest.Builder resume = WatchRequest.newBuilder();
            resume.getCreateRequestBuilder().setKey(copyFromUtf8("leader")).setStartRevision(first);
            try (var watch = node.watches()) {
                watch.send(resume.build());
                assertThat(next(watch).getCreated()).isTrue();
                for (long revision : new long[] {first, second}) {
                    assertThat(next(watch).getEventsList())
                            .extracting(event -> event.getKv().getModRevision())
                            .containsExactly(revision);
                }
                resume.getCreateRequestBuilder().setStartRevision(-1);
                watch.send(resume.build());
                assertThat(next(watch).toBuilder().clearHeader().build())
                        .isEqualTo(WatchResponse.newBuilder()
                                .setWatchId(-1)
                                .setCreated(true)
                                .setCanceled(true)
                                .setCancelReason("etcdserver: mvcc: required revision has been"
                                        + " compacted")
                                .build());
            }
        }
    }
}
