package io.raftd.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A TCP proxy for tests. It can limit bandwidth, and can close connections without stopping the
 * client or the server.
 */
final class Relay implements AutoCloseable {
    private static final int CHUNK = 8 << 10;

    private final ServerSocket port;
    private final InetSocketAddress to;
    private final int bytesPerSecond;
    private final AtomicInteger accepted = new AtomicInteger();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    Relay(InetSocketAddress to) throws IOException {
        this(to, Integer.MAX_VALUE);
    }

    /** Creates a relay that limits each direction of each connection to {@code bytesPerSecond}. */
    Relay(InetSocketAddress to, int bytesPerSecond) throws IOException {
        this.to = to;
        this.bytesPerSecond = bytesPerSecond;
        this.port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        start(this::accept);
    }

    int port() {
        return port.getLocalPort();
    }

    /** Returns the number of connections accepted so far. */
    int accepted() {
        return accepted.get();
    }

    /** Closes all current connections. New connections are still accepted. */
    void cut() {
        sockets.forEach(Relay::closeSocket);
        sockets.clear();
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        while (!port.isClosed()) {
            try {
                Socket near = port.accept();
                accepted.incrementAndGet();
                Socket far = new Socket(to.getAddress(), to.getPort());
                sockets.addAll(List.of(near, far));
                start(() -> pump(near, far));
                start(() -> pump(far, near));
            } catch (IOException closed) {
                cut();
            }
        }
    }

    private void pump(Socket from, Socket to) {
        byte[] bytes = new byte[CHUNK];
        try {
            int n = from.getInputStream().read(bytes);
            while (n >= 0) {
                to.getOutputStream().write(bytes, 0, n);
                LockSupport.parkNanos(n * 1_000_000_000L / bytesPerSecond);
                n = from.getInputStream().read(bytes);
            }
        } catch (IOException ended) {
            closeSocket(from);
        }
        closeSocket(to);
    }

    private static void closeSocket(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        port.close();
        cut();
    }
}
