package io.raftd.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/**
 * ZooKeeper, with the timeouts of its sample configuration. A write is {@code setData}, and a
 * linearizable read is {@code sync} followed by {@code getData}.
 */
final class ZooKeeperEnsemble implements Subject {
    @Override
    public String name() {
        return "ZooKeeper";
    }

    @Override
    public ProcessBuilder command(int node, Path data, Ports ports) throws IOException {
        Files.writeString(Files.createDirectories(data).resolve("myid"), "" + (node + 1));
        StringBuilder settings = new StringBuilder("""
                tickTime=2000
                initLimit=10
                syncLimit=5
                maxClientCnxns=0
                admin.enableServer=false
                clientPortAddress=127.0.0.1
                clientPort=%d
                dataDir=%s
                """.formatted(ports.client(node), data));
        for (int n = 0; n < NODES; n++) {
            settings.append("server.%d=127.0.0.1:%d:%d\n"
                    .formatted(n + 1, ports.peer(n), ports.election(n)));
        }
        Path file = Files.writeString(Path.of(data + ".cfg"), settings);
        return Programs.java(QuorumPeerMain.class, file.toString());
    }

    @Override
    public boolean leads(int port) throws Exception {
        return FourLetterWordMain.send4LetterWord("127.0.0.1", port, "srvr")
                .contains("Mode: leader");
    }

    @Override
    public Client connect(int port) throws IOException {
        HostProvider node = new OneNode(new InetSocketAddress("127.0.0.1", port));
        return new Session(new ZooKeeper("127.0.0.1:" + port, 30_000, event -> {}, false, node));
    }

    /** ZooKeeper's own list would wait a second before it offers the same node again. */
    private record OneNode(InetSocketAddress address) implements HostProvider {
        @Override
        public int size() {
            return 1;
        }

        @Override
        public InetSocketAddress next(long spinDelay) {
            return address;
        }

        @Override
        public void onConnected() {}

        @Override
        public boolean updateServerList(
                Collection<InetSocketAddress> servers, InetSocketAddress current) {
            return false;
        }
    }

    private record Session(ZooKeeper zooKeeper) implements Client {
        @Override
        public CompletableFuture<?> create(String key, byte[] value) {
            CompletableFuture<?> done = new CompletableFuture<>();
            zooKeeper.create(
                    "/" + key,
                    value,
                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                    CreateMode.PERSISTENT,
                    (code, path, context, name) -> end(done, code),
                    null);
            return done;
        }

        @Override
        public CompletableFuture<?> put(String key, byte[] value) {
            CompletableFuture<?> done = new CompletableFuture<>();
            zooKeeper.setData("/" + key, value, -1, (code, path, c, stat) -> end(done, code), null);
            return done;
        }

        /** A session's requests run in order, so the read need not wait for the sync's answer. */
        @Override
        public CompletableFuture<?> get(String key) {
            CompletableFuture<?> synced = new CompletableFuture<>();
            zooKeeper.sync("/" + key, (code, path, context) -> end(synced, code), null);
            return CompletableFuture.allOf(synced, staleGet(key));
        }

        @Override
        public CompletableFuture<?> staleGet(String key) {
            CompletableFuture<?> done = new CompletableFuture<>();
            zooKeeper.getData(
                    "/" + key, false, (code, path, c, data, stat) -> end(done, code), null);
            return done;
        }

        private static void end(CompletableFuture<?> request, int code) {
            if (code == KeeperException.Code.OK.intValue()) {
                request.complete(null);
            } else {
                request.completeExceptionally(
                        KeeperException.create(KeeperException.Code.get(code)));
            }
        }

        @Override
        public void close() {
            try {
                zooKeeper.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
