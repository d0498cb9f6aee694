package io.raftd.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends datagrams to the service manager, as sd_notify(3) does. The JDK has no Unix datagram
 * sockets, so this class uses Netty's native library. If that library is not available, this class
 * runs the program {@code systemd-notify} instead. systemd accepts that program's messages only if
 * the unit has {@code NotifyAccess=all}.
 */
final class NotifySocket {
    private final String name;

    /**
     * The socket stays open, so that the node can notify systemd's watchdog even when the process
     * has run out of file descriptors.
     */
    private final @Nullable Socket socket =
            Epoll.isAvailable() ? Socket.newSocketDomainDgram() : null;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(4096);

    /**
     * Creates a sender for the socket {@code name}. The name is a file path, or starts with
     * {@code @} for a socket in the abstract namespace.
     */
    NotifySocket(String name) {
        this.name = name;
    }

    /** Sends assignments such as {@code READY=1} in one message, which is cut off at 4 KiB. */
    void send(List<String> assignments) throws IOException {
        if (socket == null) {
            runProgram(assignments);
            return;
        }
        buffer.clear();
        UTF_8.newEncoder().encode(CharBuffer.wrap(String.join("\n", assignments)), buffer, true);
        // Connect each time, because the manager may have replaced its socket.
        socket.connect(
                new DomainSocketAddress(name.startsWith("@") ? '\0' + name.substring(1) : name));
        if (socket.send(buffer, 0, buffer.position()) == 0) {
            throw new IOException("the socket's queue is full");
        }
    }

    private void runProgram(List<String> assignments) throws IOException {
        List<String> command = new ArrayList<>(List.of("systemd-notify"));
        command.addAll(assignments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("NOTIFY_SOCKET", name);
        Process process = builder.start();
        try (InputStream output = process.getInputStream()) {
            String complaint = new String(output.readAllBytes(), UTF_8).strip();
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException("systemd-notify failed: " + complaint);
            }
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
