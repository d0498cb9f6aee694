package io.raftd.benchmarks;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** A client of etcd's API. It writes the few fields that it needs by their numbers in rpc.proto. */
final class EtcdClient implements Client {
    private static final MethodDescriptor.Marshaller<ByteString> BYTES =
            new MethodDescriptor.Marshaller<>() {
                @Override
                public InputStream stream(ByteString message) {
                    return message.newInput();
                }

                @Override
                public ByteString parse(InputStream in) {
                    try {
                        return ByteString.readFrom(in);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            };

    private static final MethodDescriptor<ByteString, ByteString> PUT = method("KV/Put");
    private static final MethodDescriptor<ByteString, ByteString> RANGE = method("KV/Range");
    private static final MethodDescriptor<ByteString, ByteString> STATUS =
            method("Maintenance/Status");

    private static final MethodDescriptor<ByteString, ByteString> TXN = method("KV/Txn");
    private static final MethodDescriptor<ByteString, ByteString> GRANT =
            method("Lease/LeaseGrant");
    private static final MethodDescriptor<ByteString, ByteString> REVOKE =
            method("Lease/LeaseRevoke");
    private static final MethodDescriptor<ByteString, ByteString> KEEP_ALIVE =
            stream("Lease/LeaseKeepAlive");
    private static final MethodDescriptor<ByteString, ByteString> WATCH = stream("Watch/Watch");

    private static final int KEY = 1;
    private static final int RANGE_END = 2;
    private static final int VALUE = 2;
    private static final int SERIALIZABLE = 7;
    private static final int HEADER = 1;
    private static final int MEMBER_ID = 2;
    private static final int LEADER = 4;

    private final ManagedChannel channel;

    /** Connects with the admin's certificate in {@code pki}, or without TLS if that is null. */
    EtcdClient(int port, Path pki) throws IOException {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress("127.0.0.1", port);
        if (pki == null) {
            builder.usePlaintext();
        } else {
            Path own = pki.resolve("admin");
            builder.sslContext(GrpcSslContexts.forClient()
                    .trustManager(own.resolve("ca.crt").toFile())
                    .keyManager(
                            own.resolve("tls.crt").toFile(),
                            own.resolve("tls.key").toFile())
                    .build());
        }
        channel = builder.directExecutor().build();
    }

    private static MethodDescriptor<ByteString, ByteString> method(String name) {
        return MethodDescriptor.newBuilder(BYTES, BYTES)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("etcdserverpb." + name)
                .build();
    }

    private static MethodDescriptor<ByteString, ByteString> stream(String name) {
        return method(name).toBuilder()
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                .build();
    }

    boolean leads() throws Exception {
        UnknownFieldSet status = UnknownFieldSet.parseFrom(
                call(STATUS, UnknownFieldSet.newBuilder()).get(1, TimeUnit.SECONDS));
        List<Long> self = UnknownFieldSet.parseFrom(
                        status.getField(HEADER).getLengthDelimitedList().get(0))
                .getField(MEMBER_ID)
                .getVarintList();
        return !self.isEmpty() && self.equals(status.getField(LEADER).getVarintList());
    }

    @Override
    public CompletableFuture<?> put(String key, byte[] value) {
        return call(PUT, request(key).addField(VALUE, field(ByteString.copyFrom(value))));
    }

    @Override
    public CompletableFuture<?> get(String key) {
        return call(RANGE, request(key));
    }

    @Override
    public CompletableFuture<?> staleGet(String key) {
        return call(RANGE, request(key).mergeVarintField(SERIALIZABLE, 1));
    }

    /** Changes an existing key as Kubernetes does: in a transaction that reads it otherwise. */
    CompletableFuture<?> update(String key, byte[] value) {
        UnknownFieldSet.Builder exists = UnknownFieldSet.newBuilder()
                .mergeVarintField(1, 1) // result: greater
                .mergeVarintField(2, 2) // target: mod_revision
                .addField(3, field(ByteString.copyFromUtf8(key)))
                .mergeVarintField(6, 0);
        UnknownFieldSet.Builder put =
                request(key).addField(VALUE, field(ByteString.copyFrom(value)));
        return call(
                TXN,
                holding(1, exists)
                        .mergeFrom(holding(2, holding(2, put)).build())
                        .mergeFrom(holding(3, holding(1, request(key))).build()));
    }

    /** Writes keys in one transaction. */
    CompletableFuture<?> putAll(Map<String, byte[]> items) {
        Field.Builder puts = Field.newBuilder();
        items.forEach((key, value) -> {
            UnknownFieldSet.Builder put =
                    request(key).addField(VALUE, field(ByteString.copyFrom(value)));
            puts.addLengthDelimited(holding(2, put).build().toByteString());
        });
        return call(TXN, UnknownFieldSet.newBuilder().addField(2, puts.build()));
    }

    CompletableFuture<?> list(String prefix) {
        return call(RANGE, range(prefix));
    }

    CompletableFuture<?> grant(long lease, int seconds) {
        return call(
                GRANT,
                UnknownFieldSet.newBuilder()
                        .mergeVarintField(1, seconds)
                        .addField(2, field(lease)));
    }

    CompletableFuture<?> revoke(long lease) {
        return call(REVOKE, UnknownFieldSet.newBuilder().addField(1, field(lease)));
    }

    /** Opens a stream of renewals, and returns what renews a lease on it. */
    LongConsumer keepAlive(StreamObserver<ByteString> answers) {
        StreamObserver<ByteString> requests = open(KEEP_ALIVE, answers);
        return lease -> requests.onNext(
                UnknownFieldSet.newBuilder().addField(1, field(lease)).build().toByteString());
    }

    /** Watches a prefix, with the previous values. */
    void watch(String prefix, StreamObserver<ByteString> events) {
        open(WATCH, events)
                .onNext(holding(1, range(prefix).mergeVarintField(6, 1)).build().toByteString());
    }

    private StreamObserver<ByteString> open(
            MethodDescriptor<ByteString, ByteString> method, StreamObserver<ByteString> answers) {
        return ClientCalls.asyncBidiStreamingCall(
                channel.newCall(method, CallOptions.DEFAULT), answers);
    }

    private static UnknownFieldSet.Builder range(String prefix) {
        return request(prefix).addField(RANGE_END, field(ByteString.copyFromUtf8(prefix + "~")));
    }

    private static UnknownFieldSet.Builder holding(int number, UnknownFieldSet.Builder message) {
        return UnknownFieldSet.newBuilder()
                .addField(number, field(message.build().toByteString()));
    }

    private static Field field(long number) {
        return Field.newBuilder().addVarint(number).build();
    }

    private static UnknownFieldSet.Builder request(String key) {
        return UnknownFieldSet.newBuilder().addField(KEY, field(ByteString.copyFromUtf8(key)));
    }

    private static Field field(ByteString bytes) {
        return Field.newBuilder().addLengthDelimited(bytes).build();
    }

    private CompletableFuture<ByteString> call(
            MethodDescriptor<ByteString, ByteString> method, UnknownFieldSet.Builder request) {
        CompletableFuture<ByteString> answer = new CompletableFuture<>();
        ClientCalls.asyncUnaryCall(
                channel.newCall(
                        method, CallOptions.DEFAULT.withDeadlineAfter(10, TimeUnit.SECONDS)),
                request.build().toByteString(),
                new StreamObserver<>() {
                    private ByteString message = ByteString.EMPTY;

                    @Override
                    public void onNext(ByteString next) {
                        message = next;
                    }

                    @Override
                    public void onError(Throwable failure) {
                        channel.resetConnectBackoff();
                        answer.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {
                        answer.complete(message);
                    }
                });
        return answer;
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
