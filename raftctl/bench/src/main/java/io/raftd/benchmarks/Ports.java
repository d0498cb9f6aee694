package io.raftd.benchmarks;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/** Three ports for each node. */
record Ports(List<Integer> all) {
    static Ports free() throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        for (int i = 0; i < 3 * Cluster.MAX_NODES; i++) {
            sockets.add(new ServerSocket(0));
        }
        for (ServerSocket socket : sockets) {
            socket.close();
        }
        return new Ports(sockets.stream().map(ServerSocket::getLocalPort).toList());
    }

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
