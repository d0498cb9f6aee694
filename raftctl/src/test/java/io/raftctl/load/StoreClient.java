package io.raftctl.load;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.raftctl.sizes.SizedCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftd.client.ClientOptions;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.Keys;
import io.raftd.client.api.LockOptions;
import io.raftd.client.api.RaftdClient;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.LockRequest;
import io.raftd.etcd.wire.LockResponse;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.PutResponse;
import io.raftd.fixture.EtcdTestClient;
import io.raftd.protocol.Endpoint;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.function.Executable;

/** What the bystander and the heavy client do, in either API. */
interface StoreClient extends Closeable {
    Duration TTL = Duration.ofSeconds(10);

    enum Api {
        NATIVE,
        ETCD;

        StoreClient connect(Endpoint node) throws Exception {
            return this == NATIVE
                    ? new Native(
                            RaftdClient.connect(new ClientOptions(List.of(node), PATIENCE, TTL)))
                    : new Etcd(new EtcdTestClient(GrpcClient.connect(node, null, PATIENCE)));
        }
    }

    void put(String key, int bytes) throws Exception;

    CompletableFuture<?> putAsync(String key, int bytes);

    /** Reads the keys with this prefix, and returns their number. */
    int list(String prefix) throws Exception;

    void delete(String prefix) throws Exception;

    /** Takes a lock, and returns a step that waits for a renewal and fails if the lock is lost. */
    Executable lock(String name) throws Exception;

    record Native(RaftdClient client) implements StoreClient {
        @Override
        public void put(String key, int bytes) {
            client.put(key, "x".repeat(bytes));
        }

        @Override
        public CompletableFuture<?> putAsync(String key, int bytes) {
            return client.async().put(key, "x".repeat(bytes));
        }

        @Override
        public int list(String prefix) {
            return client.list(Keys.prefix(prefix)).items().size();
        }

        @Override
        public void delete(String prefix) {
            client.delete(Keys.prefix(prefix));
        }

        /** The library renews by itself, so the step's time includes up to 0.1 s between two. */
        @Override
        public Executable lock(String name) throws InterruptedException {
            HeldLock lock = client.lock(name, LockOptions.ttl(TTL).renewEvery(Bystander.PAUSE));
            return () -> {
                long before = lock.renewedAt().nanoTime();
                await().pollInterval(Duration.ofMillis(5))
                        .atMost(PATIENCE)
                        .until(() -> lock.renewedAt().nanoTime() != before || !lock.isHeld());
                assertThat(lock.isHeld()).as("the lock is held").isTrue();
            };
        }

        @Override
        public void close() {
            client.close();
        }
    }

    record Etcd(EtcdTestClient client) implements StoreClient {
        @Override
        public void put(String key, int bytes) throws Exception {
            client.put(key, bytes);
        }

        @Override
        public CompletableFuture<?> putAsync(String key, int bytes) {
            PutRequest put = PutRequest.newBuilder()
                    .setKey(copyFromUtf8(key))
                    .setValue(ByteString.copyFrom(new byte[bytes]))
                    .build();
            return client.grpc().callAsync("/etcdserverpb.KV/Put", put, PutResponse.parser());
        }

        @Override
        public int list(String prefix) throws Exception {
            return client.range(EtcdTestClient.prefix(prefix).build()).getKvsCount();
        }

        @Override
        public void delete(String prefix) throws Exception {
            client.delete(DeleteRangeRequest.newBuilder()
                    .setKey(copyFromUtf8(prefix))
                    .setRangeEnd(EtcdTestClient.prefix(prefix).getRangeEnd())
                    .build());
        }

        /** Like etcd's clients, the holder gives up after a whole TTL without an answer. */
        @Override
        public Executable lock(String name) throws Exception {
            long lease = client.grant(0, TTL.toSeconds()).getID();
            var request = LockRequest.newBuilder().setName(copyFromUtf8(name)).setLease(lease);
            client.grpc().call("/v3lockpb.Lock/Lock", request.build(), LockResponse.parser());
            AtomicLong renewedAt = new AtomicLong(System.nanoTime());
            return () -> {
                long ttl = client.keepAlive(lease).getTTL();
                long now = System.nanoTime();
                Duration silence = Duration.ofNanos(now - renewedAt.getAndSet(now));
                assertThat(ttl > 0 && silence.compareTo(TTL) < 0)
                        .as("the lock is held, with a TTL of %d s after %s", ttl, silence)
                        .isTrue();
            };
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
