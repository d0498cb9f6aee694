package io.raftd.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.etcd.grpc.GrpcClient;
import io.raftd.etcd.grpc.GrpcStream;
import io.raftd.etcd.wire.CompactionRequest;
import io.raftd.etcd.wire.CompactionResponse;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.DeleteRangeResponse;
import io.raftd.etcd.wire.LeaseGrantRequest;
import io.raftd.etcd.wire.LeaseGrantResponse;
import io.raftd.etcd.wire.LeaseKeepAliveRequest;
import io.raftd.etcd.wire.LeaseKeepAliveResponse;
import io.raftd.etcd.wire.LeaseRevokeRequest;
import io.raftd.etcd.wire.LeaseRevokeResponse;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.PutResponse;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.StatusRequest;
import io.raftd.etcd.wire.StatusResponse;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.TxnResponse;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.etcd.wire.WatchRequest;
import io.raftd.etcd.wire.WatchResponse;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.KeySpan;
import java.io.IOException;
import java.time.Duration;

/** A test client for etcd's gRPC API. It connects to one etcd member or one raftd node. */
public record EtcdTestClient(GrpcClient grpc) implements AutoCloseable {
    public static final Duration BOUND = Duration.ofSeconds(60);

    public static EtcdTestClient connect(Endpoint endpoint)
            throws IOException, InterruptedException {
        return new EtcdTestClient(GrpcClient.connect(endpoint, null, BOUND));
    }

    public RangeResponse range(RangeRequest request) throws Exception {
        return grpc.call("/etcdserverpb.KV/Range", request, RangeResponse.parser());
    }

    public static RangeRequest.Builder prefix(String prefix) {
        KeySpan keys = Txns.span(KeyRange.prefix(prefix.getBytes(UTF_8)));
        return RangeRequest.newBuilder().setKey(keys.getKey()).setRangeEnd(keys.getEnd());
    }

    public PutResponse put(PutRequest request) throws Exception {
        return grpc.call("/etcdserverpb.KV/Put", request, PutResponse.parser());
    }

    /** Writes a value of the given size, and returns the revision. */
    public long put(String key, int bytes) throws Exception {
        return put(PutRequest.newBuilder()
                        .setKey(copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(new byte[bytes]))
                        .build())
                .getHeader()
                .getRevision();
    }

    public DeleteRangeResponse delete(DeleteRangeRequest request) throws Exception {
        return grpc.call("/etcdserverpb.KV/DeleteRange", request, DeleteRangeResponse.parser());
    }

    public TxnResponse txn(TxnRequest request) throws Exception {
        return grpc.call("/etcdserverpb.KV/Txn", request, TxnResponse.parser());
    }

    public CompactionResponse compact(long revision) throws Exception {
        return grpc.call(
                "/etcdserverpb.KV/Compact",
                CompactionRequest.newBuilder().setRevision(revision).build(),
                CompactionResponse.parser());
    }

    public LeaseGrantResponse grant(long id, long ttl) throws Exception {
        return grpc.call(
                "/etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl).build(),
                LeaseGrantResponse.parser());
    }

    public LeaseRevokeResponse revoke(long id) throws Exception {
        return grpc.call(
                "/etcdserverpb.Lease/LeaseRevoke",
                LeaseRevokeRequest.newBuilder().setID(id).build(),
                LeaseRevokeResponse.parser());
    }

    public LeaseKeepAliveResponse keepAlive(long id) throws Exception {
        try (var stream = grpc.stream(
                "/etcdserverpb.Lease/LeaseKeepAlive", LeaseKeepAliveResponse.parser())) {
            stream.send(LeaseKeepAliveRequest.newBuilder().setID(id).build());
            stream.halfClose();
            LeaseKeepAliveResponse response = next(stream);
            assertThat(stream.next(BOUND)).isNull();
            return response;
        }
    }

    public StatusResponse status() throws Exception {
        return grpc.call(
                "/etcdserverpb.Maintenance/Status",
                StatusRequest.getDefaultInstance(),
                StatusResponse.parser());
    }

    public GrpcStream<WatchResponse> watches() {
        return grpc.stream("/etcdserverpb.Watch/Watch", WatchResponse.parser());
    }

    /** Watches a prefix, and waits for the confirmation. */
    public GrpcStream<WatchResponse> watch(String prefix, WatchCreateRequest.Builder options)
            throws Exception {
        GrpcStream<WatchResponse> stream = watches();
        stream.send(WatchRequest.newBuilder()
                .setCreateRequest(options.setKey(copyFromUtf8(prefix))
                        .setRangeEnd(prefix(prefix).getRangeEnd()))
                .build());
        assertThat(next(stream).getCreated()).isTrue();
        return stream;
    }

    public static <R> R next(GrpcStream<R> stream) throws Exception {
        return requireNonNull(stream.next(BOUND));
    }

    @Override
    public void close() {
        grpc.close();
    }
}
