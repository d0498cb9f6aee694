package io.raftd.benchmarks;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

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

    private static final int KEY = 1;
    private static final int VALUE = 2;
    private static final int SERIALIZABLE = 7;
    private static final int HEADER = 1;
    private static final int MEMBER_ID = 2;
    private static final int LEADER = 4;

    private final ManagedChannel channel;

    EtcdClient(int port) {
        channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .directExecutor()
                .build();
    }

    private static MethodDescriptor<ByteString, ByteString> method(String name) {
        return MethodDescriptor.newBuilder(BYTES, BYTES)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("etcdserverpb." + name)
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
