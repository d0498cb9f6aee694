package io.raftd.etcd;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * A local port that leads into an open connection, for one client that can only dial an address.
 */
final class Tunnel implements AutoCloseable {
    private final ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final Socket far;

    /** Closing the tunnel closes {@code far}. */
    Tunnel(Socket far) throws IOException {
        this.far = far;
        far.setSoTimeout(0);
        Future<Socket> near = threads.submit(port::accept);
        threads.submit(() -> copy(near.get(), far));
        threads.submit(() -> copy(far, near.get()));
    }

    String address() {
        return "127.0.0.1:" + port.getLocalPort();
    }

    /** The client notices the end of either direction, and any failure, as a closed connection. */
    private static long copy(Socket from, Socket to) throws IOException {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            return from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    @Override
    public void close() throws IOException {
        threads.shutdown();
        try (port) {
            far.close();
        }
    }
}
