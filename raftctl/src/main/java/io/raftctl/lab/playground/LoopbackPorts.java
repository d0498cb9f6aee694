package io.raftctl.lab.playground;

import io.raftctl.cli.process.Host;
import io.raftd.protocol.ErrorCode;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Finds free TCP ports on the loopback address. */
public final class LoopbackPorts {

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
        int first = Host.LOCAL.firstEphemeralPort().orElse(DEFAULT_EPHEMERAL);
        return first > 2 * LOWEST ? first : DEFAULT_EPHEMERAL;
    }
}
