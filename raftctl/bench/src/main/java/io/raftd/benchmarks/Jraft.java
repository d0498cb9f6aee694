package io.raftd.benchmarks;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;

import io.raftd.benchmarks.JraftServer.Operation;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** SOFAJRaft, a library, with {@link JraftServer} as the program around it. */
final class Jraft implements Subject {
    @Override
    public String name() {
        return "JRaft";
    }

    @Override
    public ProcessBuilder command(int node, Path data, Ports ports) {
        String members = IntStream.range(0, NODES)
                .mapToObj(n -> "127.0.0.1:" + ports.client(n))
                .collect(Collectors.joining(","));
        return Programs.java(JraftServer.class, "" + ports.client(node), data.toString(), members);
    }

    @Override
    public boolean leads(int port) throws Exception {
        try (Connection connection = connect(port)) {
            connection.call(Operation.LEADS, "", new byte[0]).get(3, TimeUnit.SECONDS);
            return true;
        }
    }

    @Override
    public Connection connect(int port) {
        RpcClient rpc = RpcFactoryHelper.rpcFactory().createRpcClient();
        rpc.init(new RpcOptions());
        return new Connection(rpc, new Endpoint("127.0.0.1", port));
    }

    record Connection(RpcClient rpc, Endpoint node) implements Client {
        private CompletableFuture<?> call(Operation operation, String key, byte[] value) {
            JraftServer.Request request = new JraftServer.Request();
            request.operation = operation;
            request.key = key;
            request.value = value;
            CompletableFuture<?> done = new CompletableFuture<>();
            try {
                rpc.invokeAsync(
                        node,
                        request,
                        (response, failure) -> {
                            if (failure == null && ((JraftServer.Response) response).ok) {
                                done.complete(null);
                            } else {
                                done.completeExceptionally(
                                        new RemotingException("failed", failure));
                            }
                        },
                        10_000);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                done.completeExceptionally(e);
            } catch (RemotingException e) {
                done.completeExceptionally(e);
            }
            return done;
        }

        @Override
        public CompletableFuture<?> put(String key, byte[] value) {
            return call(Operation.PUT, key, value);
        }

        @Override
        public CompletableFuture<?> get(String key) {
            return call(Operation.GET, key, new byte[0]);
        }

        @Override
        public CompletableFuture<?> staleGet(String key) {
            return call(Operation.STALE_GET, key, new byte[0]);
        }

        @Override
        public void close() {
            rpc.shutdown();
        }
    }
}
