package io.raftd.host;

import io.raftd.config.ExitCode;
import io.raftd.config.ExitException;
import io.raftd.config.Setting;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.FramePrefix;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Welcome;
import io.raftd.text.Advice;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.CertificateProbe;
import io.raftd.tls.Certificates;
import io.raftd.transport.Listener;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which raftd node listens at an address. The probe blocks the calling thread, so a node
 * must not use it while serving requests.
 */
public final class PortProbe {
    private static final int TIMEOUT_MS = 2000;

    private PortProbe() {}

    /** Returns the id of the node, or null if no raftd answers in time. */
    public static @Nullable String node(InetSocketAddress address) {
        try {
            Welcome welcome = greet(address);
            if (welcome != null) {
                return welcome.getNode();
            }
            X509Certificate presented =
                    CertificateProbe.fetch(address, TIMEOUT_MS).getFirst();
            return Objects.requireNonNullElse(
                    CertificateClaims.of(presented).node(), Certificates.name(presented));
        } catch (IOException notRaftd) {
            return null;
        }
    }

    /**
     * Throws ExitException if the address could not be bound even after those in {@code released}
     * were. If one of them is in the way, only the host can be checked.
     */
    public static void requireFree(Setting setting, Endpoint address, List<Endpoint> released) {
        try (ServerSocket socket = new ServerSocket()) {
            InetAddress host = InetAddress.getByName(address.host());
            boolean held = false;
            for (Endpoint other : released) {
                held |= other.port() == address.port()
                        && overlap(host, InetAddress.getByName(other.host()));
            }
            socket.bind(new InetSocketAddress(host, held ? 0 : address.port()));
        } catch (IOException e) {
            throw notBound(setting, address, e);
        }
    }

    private static boolean overlap(InetAddress one, InetAddress other) {
        return one.equals(other) || one.isAnyLocalAddress() || other.isAnyLocalAddress();
    }

    /** Returns the error that ends a start which could not bind an address. */
    public static ExitException notBound(Setting setting, Endpoint address, Throwable cause) {
        boolean inUse = Listener.isAddressInUse(cause);
        String node = inUse ? node(new InetSocketAddress(address.host(), address.port())) : null;
        return new ExitException(
                inUse ? ExitCode.ADDRESS_IN_USE : ExitCode.USAGE,
                explain(setting, address, cause, node));
    }

    /**
     * Returns the error message for an address that could not be bound. The parameter {@code node}
     * is the id of the raftd node that listens there, or null if none was found.
     */
    public static Advice explain(
            Setting setting, Endpoint listen, Throwable cause, @Nullable String node) {
        if (node != null) {
            return Advice.of(
                    listen + " is in use by raftd " + node, "stop it, or change " + setting.flag());
        }
        return Listener.isAddressInUse(cause)
                ? Advice.of(
                        listen + " is in use by another process",
                        "stop it, or change " + setting.flag(),
                        "to find it: ss -ltnp sport = :" + listen.port())
                : Advice.of(
                        "cannot listen on " + listen + ": "
                                + String.valueOf(cause.getMessage()).replaceFirst("^bind.*?: ", ""),
                        "set " + setting.flag()
                                + " to an address of this machine, with a port above 1023");
    }

    /** Returns null if the node refuses the plain connection. */
    private static @Nullable Welcome greet(InetSocketAddress address) throws IOException {
        Hello hello = Hello.newBuilder().setPurpose(Hello.Purpose.CLIENT).build();
        try (Socket socket = new Socket()) {
            socket.connect(address, TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(Frame.encode(FrameKind.HELLO, 0, hello, Frame.EMPTY));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            FramePrefix prefix = FramePrefix.of(
                    in.readInt(), in.readInt(), in.readInt(), in.readLong(), FrameLimits.PEER);
            if (prefix.kind() == FrameKind.REFUSED) {
                return null;
            }
            if (prefix.kind() != FrameKind.WELCOME) {
                throw new IOException("answered with " + prefix.kind());
            }
            byte[] header = new byte[prefix.headerLength()];
            in.readFully(header);
            return Welcome.parseFrom(header);
        }
    }
}
