package io.raftd.benchmarks;

import io.raftd.client.AsyncClient;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterMemory;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Get;
import io.raftd.protocol.wire.Put;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.shaded.protobuf.ByteString;
import io.raftd.tls.TlsCredentials;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** raftd's client library, with a thread of its own. It sends every request to the leader. */
final class RaftdConnection implements Client {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Endpoint node;
    private final AsyncClient client;

    RaftdConnection(int port, TlsCredentials tls) {
        node = new Endpoint("127.0.0.1", port);
        client = new AsyncClient(
                new ClientOptions(List.of(node), TIMEOUT, TIMEOUT, tls), null, new ClusterMemory());
    }

    boolean leads() {
        Request status =
                Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();
        return client.askAll(status, Duration.ofSeconds(1)).join().stream()
                .filter(reply -> reply.endpoint().equals(node))
                .anyMatch(reply ->
                        reply.outcome().response().getStatus().getRole().equals("leader"));
    }

    @Override
    public CompletableFuture<?> put(String key, byte[] value) {
        Put.Builder put = Put.newBuilder().setKey(ByteString.copyFromUtf8(key));
        return call(Request.newBuilder().setPut(put), ByteString.copyFrom(value));
    }

    @Override
    public CompletableFuture<?> get(String key) {
        return get(key, false);
    }

    @Override
    public CompletableFuture<?> staleGet(String key) {
        return get(key, true);
    }

    private CompletableFuture<?> get(String key, boolean stale) {
        Get.Builder get = Get.newBuilder().setKey(ByteString.copyFromUtf8(key)).setStale(stale);
        return call(Request.newBuilder().setGet(get), ByteString.EMPTY);
    }

    private CompletableFuture<?> call(Request.Builder request, ByteString body) {
        return client.call(request.build(), body).thenAccept(outcome -> {
            if (!outcome.ok()) {
                throw new IllegalStateException(outcome.message());
            }
        });
    }

    @Override
    public void close() {
        client.close();
    }
}
