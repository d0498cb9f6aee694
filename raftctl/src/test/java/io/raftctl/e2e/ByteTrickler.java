package io.raftctl.e2e;

import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Sends a message to many sockets, one byte at a time, so that the connections are never idle. */
final class ByteTrickler implements AutoCloseable {
    private static final long INTERVAL_MS = 250;

    private final byte[] message;
    private final Map<Socket, Integer> sent = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> sending;

    ByteTrickler(byte[] message) {
        this.message = message;
        sending = timer.scheduleWithFixedDelay(
                () -> sent.forEach(this::send), 0, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    void add(Socket socket) {
        sent.put(socket, 0);
    }

    /** Returns whether the other side has closed every connection before the end of the message. */
    boolean isCutOff() {
        return sent.isEmpty();
    }

    private void send(Socket socket, int position) {
        try {
            if (position < message.length) {
                socket.getOutputStream().write(message[position]);
                sent.put(socket, position + 1);
            }
        } catch (IOException closedByPeer) {
            sent.remove(socket);
        }
    }

    @Override
    public void close() {
        sending.cancel(false);
        timer.shutdown();
    }
}
