package io.raftd.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * A host name or IP address with a TCP port. The text form is {@code host:port}, or
 * {@code [::1]:port} for IPv6.
 */
public record Endpoint(String host, int port) {
    /**
     * Parses one endpoint.
     *
     * @throws IllegalArgumentException if the text is not a valid endpoint
     */
    public static Endpoint parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            throw bad(text, "expected HOST:PORT");
        }
        String host = text.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
            if (host.indexOf(':') < 0 || !consistsOf(host, "abcdefABCDEF:.%")) {
                throw bad(text, "no IPv6 address between the brackets");
            }
        } else if (host.indexOf(':') >= 0) {
            throw bad(text, "write IPv6 addresses as [::1]:7001");
        } else if (host.isEmpty()) {
            throw bad(text, "the host is empty");
        } else if (!consistsOf(host, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-_")) {
            throw bad(text, "the host has characters that no host has");
        }
        return new Endpoint(host, port(text, text.substring(colon + 1)));
    }

    /** Parses one or more comma-separated endpoints with {@link #parse}, and drops duplicates. */
    public static List<Endpoint> parseList(String text) {
        List<Endpoint> endpoints = new ArrayList<>();
        int start = 0;
        while (start <= text.length()) {
            int comma = text.indexOf(',', start);
            int end = comma < 0 ? text.length() : comma;
            Endpoint endpoint = parse(text.substring(start, end).strip());
            if (!endpoints.contains(endpoint)) {
                endpoints.add(endpoint);
            }
            start = end + 1;
        }
        return List.copyOf(endpoints);
    }

    /**
     * Returns true if two endpoints certainly differ: they have different ports or different IP
     * addresses. Host names are neither resolved nor compared. Returns false if either argument is
     * not a valid endpoint.
     */
    public static boolean areApart(String one, String other) {
        try {
            Endpoint a = parse(one);
            Endpoint b = parse(other);
            return a.port != b.port
                    || isAddress(a.host) && isAddress(b.host) && !a.host.equals(b.host);
        } catch (IllegalArgumentException notAnEndpoint) {
            return false;
        }
    }

    private static boolean isAddress(String host) {
        return host.indexOf(':') >= 0 || consistsOf(host, ".");
    }

    @Override
    public String toString() {
        return host.indexOf(':') < 0 ? host + ":" + port : "[" + host + "]:" + port;
    }

    /** Written by hand, because a record's generated equals adds tens of ms to CLI start-up. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Endpoint e && port == e.port && host.equals(e.host);
    }

    @Override
    public int hashCode() {
        return 31 * host.hashCode() + port;
    }

    private static int port(String text, String digits) {
        int port = 0;
        for (int i = 0; i < digits.length() && port <= 65535; i++) {
            char c = digits.charAt(i);
            if (c < '0' || c > '9') {
                throw bad(text, "the port is not a number");
            }
            port = port * 10 + (c - '0');
        }
        if (port < 1 || port > 65535) {
            throw bad(text, "the port is not within 1 to 65535");
        }
        return port;
    }

    /** Returns whether the text contains only digits and the given characters. */
    private static boolean consistsOf(String text, String characters) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < '0' || c > '9') && characters.indexOf(c) < 0) {
                return false;
            }
        }
        return true;
    }

    private static IllegalArgumentException bad(String text, String why) {
        return new IllegalArgumentException("endpoint '" + text + "': " + why);
    }
}
