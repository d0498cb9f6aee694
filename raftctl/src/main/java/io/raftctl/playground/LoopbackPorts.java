package io.raftctl.playground;

import io.raftd.protocol.ErrorCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds free TCP ports on the loopback address, and identifies the process that holds a port. */
public final class LoopbackPorts {
    private static final Path EPHEMERAL = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
    private static final int DEFAULT_EPHEMERAL = 32768;
    private static final int LOWEST = 10_000;
    private static final int ATTEMPTS = 1000;

    private LoopbackPorts() {}

    /** Returns whether the port can be bound right now. */
    static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns {@code count} consecutive free ports below the ephemeral range. */
    public static List<Integer> free(int count) {
        int end = firstEphemeral() - count;
        for (int i = 0; i < ATTEMPTS; i++) {
            int base = ThreadLocalRandom.current().nextInt(LOWEST, end);
            List<Integer> ports = IntStream.range(base, base + count).boxed().toList();
            if (ports.stream().allMatch(LoopbackPorts::isFree)) {
                return ports;
            }
        }
        throw new PlaygroundException(
                ErrorCode.FAILED,
                "cannot find " + count + " consecutive free ports below " + end,
                "choose the ports with --base-port PORT");
    }

    private static int firstEphemeral() {
        try {
            int first = Integer.parseInt(Files.readString(EPHEMERAL).strip().split("\\s+", 2)[0]);
            return first > 2 * LOWEST ? first : DEFAULT_EPHEMERAL;
        } catch (IOException | NumberFormatException e) {
            return DEFAULT_EPHEMERAL;
        }
    }

    /** Returns the pid that listens on the port, or null if none is visible to this user. */
    static @Nullable Long owner(int port) {
        String inode = listeningInode(port);
        if (inode == null) {
            return null;
        }
        for (long pid : Processes.all()) {
            if (holds(pid, "socket:[" + inode + "]")) {
                return pid;
            }
        }
        return null;
    }

    private static @Nullable String listeningInode(int port) {
        String local = ":%04X".formatted(port);
        for (String table : List.of("/proc/net/tcp", "/proc/net/tcp6")) {
            for (String line : lines(Path.of(table))) {
                String[] fields = line.strip().split("\\s+", -1);
                // Field 1 is the local address, 3 the state (0A is LISTEN), and 9 the inode.
                if (fields.length > 9 && fields[1].endsWith(local) && fields[3].equals("0A")) {
                    return fields[9];
                }
            }
        }
        return null;
    }

    private static List<String> lines(Path table) {
        try {
            return Files.readAllLines(table);
        } catch (IOException e) {
            return List.of();
        }
    }

    private static boolean holds(long pid, String socket) {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(Path.of("/proc/" + pid + "/fd"))) {
            for (Path file : files) {
                if (Files.readSymbolicLink(file).toString().equals(socket)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return false;
        }
    }
}
