package io.raftd.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Hands out loopback ports for the servers that a test starts.
 *
 * <p>A port stays unbound until its server has started, and again while that is down. Meanwhile,
 * another JVM that runs tests must not take it. So each JVM claims a block of ports for its whole
 * life, by binding the first as a UDP port, and goes round in that block. All blocks lie below the
 * ports that Linux gives to outgoing connections.
 */
public final class FreePorts implements AutoCloseable {
    private static final int LOWEST = 10_000;
    private static final int EPHEMERAL = 32_768;
    static final int BLOCK = 500;

    private static final FreePorts OF_THIS_JVM = new FreePorts();

    private final DatagramSocket claim = claimBlock();
    private int next;

    FreePorts() {}

    /** Returns a port that is free now. */
    public static int one() {
        return consecutive(1).get(0);
    }

    /** Returns so many consecutive ports that are free now. */
    public static List<Integer> consecutive(int count) {
        return OF_THIS_JVM.take(count);
    }

    /** Returns whether the port can be bound on the loopback interface. */
    public static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (BindException taken) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized List<Integer> take(int count) {
        for (int attempt = 0; attempt < BLOCK; attempt++) {
            int offset = next + count > BLOCK ? 0 : next;
            next = offset + count;
            int first = claim.getLocalPort() + offset;
            List<Integer> ports = IntStream.range(first, first + count).boxed().toList();
            if (ports.stream().allMatch(FreePorts::isFree)) {
                return ports;
            }
        }
        throw new IllegalStateException(
                "no " + count + " free ports in the block from " + claim.getLocalPort());
    }

    private static DatagramSocket claimBlock() {
        BindException last = null;
        for (int first = LOWEST; first + BLOCK <= EPHEMERAL; first += BLOCK) {
            try {
                return new DatagramSocket(first, InetAddress.getLoopbackAddress());
            } catch (BindException claimed) {
                last = claimed;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        throw new IllegalStateException("other tests have claimed all blocks of ports", last);
    }

    @Override
    public void close() {
        claim.close();
    }
}
