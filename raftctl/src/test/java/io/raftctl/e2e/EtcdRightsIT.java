package io.raftctl.e2e;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.raftctl.e2e.ProcessCluster.BOUND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.wire.CompactionRequest;
import io.raftd.etcd.wire.LeaderRequest;
import io.raftd.etcd.wire.LeaseGrantRequest;
import io.raftd.etcd.wire.LeaseGrantResponse;
import io.raftd.etcd.wire.LeaseRevokeRequest;
import io.raftd.etcd.wire.LeaseTimeToLiveRequest;
import io.raftd.etcd.wire.LeaseTimeToLiveResponse;
import io.raftd.etcd.wire.LockRequest;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.PutResponse;
import io.raftd.etcd.wire.SnapshotRequest;
import io.raftd.etcd.wire.SnapshotResponse;
import io.raftd.etcd.wire.UnlockResponse;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.etcd.wire.WatchRequest;
import io.raftd.etcd.wire.WatchResponse;
import io.raftd.protocol.Endpoint;
import io.raftd.tls.CertificateAuthority.Validity;
import io.raftd.tls.CertificateClaims;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests access rights when a client calls etcd's API on a follower over TLS. Also tests restoring a
 * snapshot that was downloaded through that API.
 */
class EtcdRightsIT {
    private static final String DENIED = "etcdserver: permission denied";
    private static final int LARGE = (1536 << 10) - 64;

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster(SecuredCluster.LONG_ELECTION_TIMEOUT);

    @TempDir
    private Path directory;

    /**
     * The nodes' certificates name no role, like certificates from a tool other than raftctl. The
     * follower's own certificate therefore gives it no client rights on the leader.
     */
    @Test
    void followerActsWithTheRightsOfItsClient() throws Exception {
        SecuredCluster cluster = SecuredCluster.prepare(daemons, directory);
        Validity validity =
                new Validity(Instant.now().minusSeconds(60), Instant.now().plusSeconds(3600));
        for (String id : SecuredCluster.IDS) {
            cluster.issue(
                    cluster.ca(),
                    id,
                    new CertificateClaims(null, null, "", List.of("127.0.0.1")),
                    validity);
            cluster.copy(id);
        }
        cluster.tls("client", "app", "--role", "writer", "--prefix", "app/");
        daemons.bootstrap(
                3,
                daemon ->
                        daemon.setExtraOptions(List.of("--tls=" + directory.resolve(daemon.id()))));
        cluster.awaitAll("caught-up=n1", "caught-up=n2", "caught-up=n3");
        Endpoint follower = Endpoint.parse(
                daemons.get(cluster.awaitLeader().equals("n1") ? "n2" : "n1").address());
        try (GrpcClient admin =
                        GrpcClient.connect(follower, cluster.reach(BOUND).tls(), BOUND);
                GrpcClient app = GrpcClient.connect(
                        follower, cluster.as("app").reach(BOUND).tls(), BOUND)) {
            put(app, "app/large", LARGE, 0);
            admin.call(
                    "/etcdserverpb.Lease/LeaseGrant",
                    LeaseGrantRequest.newBuilder().setID(7).setTTL(600).build(),
                    LeaseGrantResponse.parser());
            put(admin, "other", 1, 7);
            assertConfined(app);
            assertThat(cluster.inside("events", "--type", "access", "-o", "wide")
                            .out())
                    .contains("app from 127.0.0.1: lease change: denied");

            ByteString snapshot = snapshot(admin);
            assertThat(snapshot.size() % 512).isEqualTo(32);
            String file = Files.write(directory.resolve("saved"), snapshot.toByteArray())
                    .toString();
            put(app, "app/large", 1, 0);
            cluster.look("snapshot", "verify", file);
            cluster.look("snapshot", "restore", file, "--yes");
            assertThat(cluster.look("kv", "get", "app/large")
                            .get("value")
                            .getAsString()
                            .length())
                    .isEqualTo(LARGE);
        }
    }

    private static void assertConfined(GrpcClient app) throws Exception {
        ByteString other = copyFromUtf8("other");
        assertThatThrownBy(() -> put(app, "other", 1, 0)).hasMessage(DENIED);
        assertThatThrownBy(() -> snapshot(app)).hasMessage(DENIED);
        Map.<String, Message>of(
                        "/etcdserverpb.Lease/LeaseRevoke",
                        LeaseRevokeRequest.newBuilder().setID(7).build(),
                        "/etcdserverpb.KV/Compact",
                        CompactionRequest.newBuilder().setRevision(2).build(),
                        "/v3lockpb.Lock/Lock",
                        LockRequest.newBuilder().setName(other).setLease(7).build(),
                        "/v3electionpb.Election/Observe",
                        LeaderRequest.newBuilder().setName(other).build())
                .forEach((path, request) -> assertThatThrownBy(
                                () -> app.call(path, request, UnlockResponse.parser()), path)
                        .hasMessage(DENIED));
        assertThat(app.call(
                                "/etcdserverpb.Lease/LeaseTimeToLive",
                                LeaseTimeToLiveRequest.newBuilder()
                                        .setID(7)
                                        .setKeys(true)
                                        .build(),
                                LeaseTimeToLiveResponse.parser())
                        .getKeysList())
                .isEmpty();
        var watch = app.stream("/etcdserverpb.Watch/Watch", WatchResponse.parser());
        watch.send(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(other))
                .build());
        assertThat(requireNonNull(watch.next(BOUND)).getCancelReason()).endsWith(DENIED);
    }

    private static void put(GrpcClient client, String key, int bytes, long lease) throws Exception {
        client.call(
                "/etcdserverpb.KV/Put",
                PutRequest.newBuilder()
                        .setKey(copyFromUtf8(key))
                        .setValue(copyFromUtf8("x".repeat(bytes)))
                        .setLease(lease)
                        .build(),
                PutResponse.parser());
    }

    private static ByteString snapshot(GrpcClient client) throws Exception {
        var stream = client.stream("/etcdserverpb.Maintenance/Snapshot", SnapshotResponse.parser());
        stream.send(SnapshotRequest.getDefaultInstance());
        stream.halfClose();
        ByteString file = ByteString.EMPTY;
        for (SnapshotResponse part; (part = stream.next(BOUND)) != null; ) {
            file = file.concat(part.getBlob());
        }
        return file;
    }
}
