package io.raftd.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.raftd.etcd.wire.AlarmRequest;
import io.raftd.etcd.wire.AlarmResponse;
import io.raftd.etcd.wire.HashRequest;
import io.raftd.etcd.wire.HashResponse;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.fixture.EtcdTestClient;
import io.raftd.fixture.LiveCluster;
import io.raftd.protocol.Endpoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The calls and settings of etcd's API that operators use, on two nodes. */
class MaintenanceIT {
    private static final String MAINTENANCE = "/etcdserverpb.Maintenance/";
    private static final int MAX_OPERATIONS = 4096;

    @RegisterExtension
    final LiveCluster cluster =
            new LiveCluster(null, "--max-txn-ops=" + MAX_OPERATIONS, "--token-ttl=2s");

    private static int hash(EtcdTestClient node, long revision) throws Exception {
        var request = HashRequest.newBuilder().setRevision(revision).build();
        return node.grpc()
                .call(MAINTENANCE + "HashKV", request, HashResponse.parser())
                .getHash();
    }

    private static TxnRequest puts(int count) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < count; i++) {
            txn.addSuccessBuilder()
                    .getRequestPutBuilder()
                    .setKey(copyFromUtf8("k" + i))
                    .setPrevKv(true);
        }
        return txn.build();
    }

    @Test
    @Tag("etcd")
    void hashesAgreeAndLimitsFollowTheSettings() throws Exception {
        cluster.bootstrap(2);
        try (var one = EtcdTestClient.connect(Endpoint.parse(cluster.address(1)));
                var two = EtcdTestClient.connect(Endpoint.parse(cluster.address(2)))) {
            await().atMost(EtcdTestClient.BOUND).until(() -> one.status().getLeader() != 0);
            long revision = one.txn(puts(MAX_OPERATIONS)).getHeader().getRevision();
            assertThatThrownBy(() -> two.txn(puts(MAX_OPERATIONS + 1)))
                    .hasMessageContaining("too many operations");
            int before = hash(one, 0);
            two.put("k7", 1);
            assertThat(hash(two, revision)).isEqualTo(before);
            assertThat(hash(one, 0)).isEqualTo(hash(two, 0)).isNotEqualTo(before);

            var disarm = AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.DEACTIVATE);
            assertThat(two.grpc()
                            .call(MAINTENANCE + "Alarm", disarm.build(), AlarmResponse.parser())
                            .getAlarmsList())
                    .isEmpty();
            assertThat(two.status().getStorageVersion()).isEqualTo("3.6.0");

            new AuthCalls(one).protect();
            try (var watch = one.watch("k", WatchCreateRequest.newBuilder())) {
                await().atMost(EtcdTestClient.BOUND)
                        .untilAsserted(() -> assertThatThrownBy(one::status)
                                .hasMessageContaining("invalid auth token"));
                new AuthCalls(two).logIn("root");
                two.put("k1", 1);
                assertThat(EtcdTestClient.next(watch).getEventsCount()).isOne();
            }
        }
    }
}
