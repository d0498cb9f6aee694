package io.raftctl.storm;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** A few clients that together write many keys of one {@link Shape}. */
final class Writers implements AutoCloseable {
    private static final int CLIENTS = 4;

    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final List<ClusterClient> clients;
    private final ByteString value;
    private final long batch;

    Writers(ClientOptions cluster, Shape shape, Random random) {
        clients =
                Stream.generate(() -> new ClusterClient(cluster)).limit(CLIENTS).toList();
        byte[] bytes = new byte[shape.valueBytes()];
        random.nextBytes(bytes);
        value = ByteString.copyFrom(bytes);
        batch = Math.min(128, shape.itemsIn(256 << 10));
    }

    /** Returns how many puts share a transaction, and so must have different keys. */
    long batch() {
        return batch;
    }

    /** Makes {@code count} puts, or fewer if the store is full or their lease has ended. */
    void write(long count, LongFunction<Txn.Put.Builder> put) throws Exception {
        AtomicLong next = new AtomicLong();
        List<Future<?>> running = new ArrayList<>();
        for (ClusterClient client : clients) {
            running.add(threads.submit(() -> write(client, next, count, put)));
        }
        for (Future<?> writer : running) {
            writer.get();
        }
    }

    private void write(
            ClusterClient client, AtomicLong next, long count, LongFunction<Txn.Put.Builder> put) {
        for (long first = next.getAndAdd(batch); first < count; first = next.getAndAdd(batch)) {
            Request.Builder request = Request.newBuilder();
            for (long i = first; i < Math.min(count, first + batch); i++) {
                request.getTxnBuilder().addThenBuilder().setPut(put.apply(i).setValue(value));
            }
            Outcome outcome = client.call(request.build(), ByteString.EMPTY);
            if (outcome.code() == ErrorCode.STATE_FULL
                    || outcome.response().getRejection().getCause()
                            == Rejection.Cause.LEASE_NOT_FOUND) {
                return;
            }
            assertThat(outcome.code()).as(outcome.message()).isEqualTo(ErrorCode.OK);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        clients.forEach(ClusterClient::close);
    }
}
