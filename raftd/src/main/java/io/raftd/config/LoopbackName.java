package io.raftd.config;

import io.raftd.protocol.Endpoint;
import io.raftd.text.Advice;
import io.raftd.tls.HostNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Detects a node that would listen on loopback by mistake. Debian maps a host's own name to
 * 127.0.1.1, so a node that listens on that name is out of reach of all other hosts.
 */
final class LoopbackName {
    private LoopbackName() {}

    /** Returns the problem, or null. Resolves the peers only if {@code listen} is such a name. */
    static @Nullable Advice problem(Endpoint listen, InetAddress bound, List<String> peers) {
        if (!bound.isLoopbackAddress()
                || HostNames.ipAddress(listen.host()) != null
                || HostNames.areSame(listen.host(), "localhost")) {
            return null;
        }
        return peers.stream()
                .filter(peer -> isOnAnotherHost(Endpoint.parse(peer).host()))
                .findFirst()
                .map(peer -> Advice.of(
                        "--listen " + listen + " is the loopback address " + bound.getHostAddress()
                                + " on this host, so " + peer + " cannot reach this node",
                        "correct " + listen.host() + " in /etc/hosts, or use --listen 0.0.0.0:"
                                + listen.port() + " --advertise " + listen))
                .orElse(null);
    }

    private static boolean isOnAnotherHost(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return !address.isLoopbackAddress()
                    && NetworkInterface.getByInetAddress(address) == null;
        } catch (IOException unknown) {
            // The peer may not exist yet, and could turn out to be on this host.
            return false;
        }
    }
}
