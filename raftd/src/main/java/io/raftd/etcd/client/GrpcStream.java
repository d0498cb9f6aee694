package io.raftd.etcd.client;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The client's side of a streaming gRPC call. If the caller does not fetch the responses with
 * {@link #next}, flow control stops the server from sending more. Any thread except the client's
 * event loop may use this class.
 */
public final class GrpcStream<R> implements AutoCloseable {
    final OutgoingCall<R> call;

    private final GrpcClient client;

    /** An empty element marks the end of the call. */
    private final BlockingQueue<Optional<R>> responses = new LinkedBlockingQueue<>();

    private volatile RpcStatus status = RpcStatus.OK;

    GrpcStream(GrpcClient client, Parser<R> parser) {
        this.client = client;
        call = new OutgoingCall<>(client, parser) {
            @Override
            void onResponse(R response) {
                responses.add(Optional.of(response));
            }

            @Override
            void onEnd(RpcStatus last) {
                status = last;
                responses.add(Optional.empty());
            }

            @Override
            void acknowledge() {
                if (responses.isEmpty()) {
                    super.acknowledge();
                }
            }
        };
    }

    /** Queues a request. The caller must limit the number of unanswered requests. */
    public void send(Message request) {
        client.onLoop(() -> {
            if (call.stream != null) {
                call.stream.send(client.encode(request));
            }
        });
    }

    /** Tells the server that no more requests follow. */
    public void halfClose() {
        client.onLoop(() -> {
            if (call.stream != null) {
                call.stream.halfClose();
            }
        });
    }

    /**
     * Waits for the next response. Returns null if the call has ended successfully.
     *
     * @throws GrpcException if the call has failed, or if nothing arrives in time. A timeout has
     *     the code {@code DEADLINE_EXCEEDED}. The call stays open after a timeout.
     */
    public @Nullable R next(Duration timeout) throws GrpcException, InterruptedException {
        Optional<R> next = responses.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
        if (next == null) {
            throw new GrpcException(
                    RpcCode.DEADLINE_EXCEEDED, "no answer within " + timeout.toMillis() + " ms");
        }
        if (next.isEmpty()) {
            responses.add(next);
            if (!status.isOk()) {
                throw new GrpcException(status);
            }
        } else if (responses.isEmpty()) {
            client.onLoop(call::acknowledge);
        }
        return next.orElse(null);
    }

    /** Cancels the call unless it has ended. */
    @Override
    public void close() {
        client.onLoop(() -> call.end(new RpcStatus(RpcCode.CANCELLED, "the call was cancelled")));
    }
}
