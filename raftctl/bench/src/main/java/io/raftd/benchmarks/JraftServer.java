package io.raftd.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcServer;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** A node of SOFAJRaft with its default log and RPC, and a hash map as its state machine. */
final class JraftServer extends StateMachineAdapter implements RpcProcessor<JraftServer.Request> {
    enum Operation {
        LEADS,
        PUT,
        GET,
        STALE_GET
    }

    /** The messages are classes, because JRaft's RPC cannot serialize records. */
    static final class Request implements Serializable {
        Operation operation;
        String key;
        byte[] value;
    }

    static final class Response implements Serializable {
        boolean ok;
        byte[] value;
    }

    private final Map<String, byte[]> map = new ConcurrentHashMap<>();
    private final CompletableFuture<Node> node = new CompletableFuture<>();

    /** Takes the port, the data directory and the list of members. */
    public static void main(String[] args) throws Exception {
        PeerId self = new PeerId("127.0.0.1", Integer.parseInt(args[0]));
        Path data = Files.createDirectories(Path.of(args[1]));
        JraftServer server = new JraftServer();
        NodeOptions options = new NodeOptions();
        options.setInitialConf(JRaftUtils.getConfiguration(args[2]));
        options.setFsm(server);
        options.setLogUri(data.resolve("log").toString());
        options.setRaftMetaUri(data.resolve("meta").toString());
        options.getRaftOptions().setSync(true);
        RpcServer rpc = RaftRpcServerFactory.createRaftRpcServer(self.getEndpoint());
        rpc.registerProcessor(server);
        RaftGroupService group = new RaftGroupService("kv", self, options, rpc);
        server.node.complete(group.start());
        Thread.currentThread().join();
    }

    @Override
    public String interest() {
        return Request.class.getName();
    }

    @Override
    public void handleRequest(RpcContext client, Request request) {
        switch (request.operation) {
            case LEADS -> reply(client, node.join().isLeader(), null);
            case STALE_GET -> reply(client, true, map.get(request.key));
            case GET ->
                node.join().readIndex(new byte[0], new ReadIndexClosure() {
                    @Override
                    public void run(Status status, long index, byte[] context) {
                        reply(client, status.isOk(), map.get(request.key));
                    }
                });
            case PUT -> {
                byte[] key = request.key.getBytes(UTF_8);
                ByteBuffer entry = ByteBuffer.allocate(4 + key.length + request.value.length);
                entry.putInt(key.length).put(key).put(request.value).flip();
                node.join().apply(new Task(entry, status -> reply(client, status.isOk(), null)));
            }
        }
    }

    private static void reply(RpcContext client, boolean ok, byte[] value) {
        Response response = new Response();
        response.ok = ok;
        response.value = value;
        client.sendResponse(response);
    }

    @Override
    public void onApply(Iterator entries) {
        for (; entries.hasNext(); entries.next()) {
            ByteBuffer entry = entries.getData().duplicate();
            byte[] key = new byte[entry.getInt()];
            byte[] value = new byte[entry.get(key).remaining()];
            entry.get(value);
            map.put(new String(key, UTF_8), value);
            if (entries.done() != null) {
                entries.done().run(Status.OK());
            }
        }
    }
}
