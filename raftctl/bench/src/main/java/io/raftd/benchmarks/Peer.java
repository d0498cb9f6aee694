package io.raftd.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A system that this program loads itself: how its nodes start, and how a client talks to one.
 * Every system keeps its default timeouts, and fsyncs each write before it answers.
 */
interface Peer extends Subject {
    int NODES = 3;

    /** Returns a node's command line, and writes the files that it needs. */
    List<String> command(int node, Path data, Ports ports) throws IOException;

    /** Returns whether the node at this port says that it leads. */
    boolean leads(int port) throws Exception;

    Client connect(int port) throws IOException;

    /** Returns the system's own command that reads a key at this port, or nothing. */
    default List<String> readCommand(int port) {
        return List.of();
    }

    @Override
    default Cluster start(Path directory) throws Exception {
        return new PeerCluster(this, directory);
    }

    /** Three free ports for each node. */
    record Ports(List<Integer> all) {
        int client(int node) {
            return all.get(3 * node);
        }

        int peer(int node) {
            return all.get(3 * node + 1);
        }

        int election(int node) {
            return all.get(3 * node + 2);
        }
    }

    /** A connection to one node. */
    interface Client extends AutoCloseable {
        /** Writes a key for the first time. */
        default CompletableFuture<?> create(String key, byte[] value) {
            return put(key, value);
        }

        CompletableFuture<?> put(String key, byte[] value);

        CompletableFuture<?> get(String key);

        CompletableFuture<?> staleGet(String key);

        @Override
        void close();
    }
}
