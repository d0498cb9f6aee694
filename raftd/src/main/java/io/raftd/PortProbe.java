package io.raftd;

import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.FramePrefix;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Welcome;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * Finds out which raftd node listens at an address. The probe blocks, so a running node must not
 * use it.
 */
final class PortProbe {
    private PortProbe() {}

    /**
     * Returns the id of the node. Throws IOException on a timeout or if the listener is not raftd.
     */
    static String node(InetSocketAddress address, int timeoutMs) throws IOException {
        Hello hello = Hello.newBuilder().setPurpose(Hello.Purpose.CLIENT).build();
        try (Socket socket = new Socket()) {
            socket.connect(address, timeoutMs);
            socket.setSoTimeout(timeoutMs);
            socket.getOutputStream().write(Frame.encode(FrameKind.HELLO, 0, hello, Frame.EMPTY));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            FramePrefix prefix = FramePrefix.of(
                    in.readInt(), in.readInt(), in.readInt(), in.readLong(), FrameLimits.PEER);
            if (prefix.kind() != FrameKind.WELCOME) {
                throw new IOException("answered with " + prefix.kind());
            }
            byte[] header = new byte[prefix.headerLength()];
            in.readFully(header);
            return Welcome.parseFrom(header).getNode();
        }
    }
}
