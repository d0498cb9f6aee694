package io.raftd.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import org.jspecify.annotations.Nullable;

/** Compares host names and IP addresses as TLS does, without asking DNS. */
public final class HostNames {
    private HostNames() {}

    /** Returns whether two texts spell the same name or address. */
    public static boolean areSame(String one, String other) {
        InetAddress address = ipAddress(one);
        return address != null
                ? address.equals(ipAddress(other))
                : withoutFinalDot(one).equalsIgnoreCase(withoutFinalDot(other));
    }

    /** Returns whether a list has a spelling of this name or address. */
    public static boolean contains(List<String> hosts, String host) {
        return hosts.stream().anyMatch(listed -> areSame(listed, host));
    }

    /** Returns whether a certificate's name covers a host. A leading * stands for one label. */
    public static boolean covers(String listed, String host) {
        int dot = host.indexOf('.');
        return areSame(listed, host)
                || dot > 0 && ipAddress(host) == null && areSame(listed, "*" + host.substring(dot));
    }

    static String withoutFinalDot(String host) {
        return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    }

    /**
     * Returns the server name (SNI) to send to a host. There is none for an IP address, or for a
     * name that TLS does not allow, such as one with an underscore.
     */
    static List<SNIServerName> serverName(String host) {
        try {
            return ipAddress(host) != null
                    ? List.of()
                    : List.of(new SNIHostName(withoutFinalDot(host)));
        } catch (IllegalArgumentException notAllowed) {
            return List.of();
        }
    }

    /** Parses an IP address and ignores an IPv6 zone. Returns null for a host name. */
    public static @Nullable InetAddress ipAddress(String host) {
        try {
            if (host.contains(":")) {
                return InetAddress.getByName("[" + host.replaceFirst("%.*", "") + "]");
            }
            return (host + ".").matches("((25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)\\.){4}")
                    ? InetAddress.getByName(host)
                    : null;
        } catch (UnknownHostException malformed) {
            return null;
        }
    }
}
