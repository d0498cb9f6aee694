package io.raftd.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import io.raftd.fixture.DaemonProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Receives notifications on a real Unix datagram socket, as systemd does. */
final class SystemdStandIn implements AutoCloseable {
    private final Socket socket;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(4096);

    /** Binds the socket. {@code name} has the form of {@code NOTIFY_SOCKET}. */
    SystemdStandIn(String name) throws IOException {
        Epoll.ensureAvailability();
        socket = Socket.newSocketDomainDgram();
        socket.bind(new DomainSocketAddress(name.replaceFirst("^@", "\0")));
    }

    /**
     * Returns the notifications (lines such as {@code READY=1}) that have arrived since the last
     * call.
     */
    List<String> take() throws IOException {
        List<String> assignments = new ArrayList<>();
        for (int length = receive(); length > 0; length = receive()) {
            assignments.addAll(
                    UTF_8.decode(buffer.slice(0, length)).toString().lines().toList());
        }
        return assignments;
    }

    private int receive() throws IOException {
        return socket.recv(buffer, 0, buffer.capacity());
    }

    /**
     * Collects notifications until one matches the pattern, and returns all collected
     * notifications.
     */
    List<String> takeUntil(String pattern) {
        List<String> assignments = new ArrayList<>();
        await().atMost(DaemonProcess.SOON).untilAsserted(() -> {
            assignments.addAll(take());
            assertThat(assignments).anyMatch(line -> line.matches(pattern));
        });
        return assignments;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
