package io.raftd.protocol;

import io.raftd.text.HostPort;
import io.raftd.text.InvalidInputException;
import io.raftd.text.TypedText;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A host name or IP address with a TCP port. The text form is {@code host:port}, or
 * {@code [::1]:port} for IPv6. Two spellings of one address are equal.
 *
 * @param https whether the address was typed with {@code https://}, which demands TLS. That is no
 *     part of the address's identity or of its text form.
 */
public record Endpoint(String host, int port, boolean https) {
    private static final String NAME_CHARACTERS =
            "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-_";
    private static final String IPV6_CHARACTERS = "abcdefABCDEF:.%";
    private static final String EXAMPLE = "HOST:PORT, such as 127.0.0.1:7001";
    private static final int MAX_STORED = 255;

    public Endpoint(String host, int port) {
        this(host, port, false);
    }

    /** Returns whether any address in a text, such as a list of members, demands TLS. */
    public static boolean mentionsHttps(String text) {
        return text.toLowerCase(Locale.ROOT).contains("https://");
    }

    /**
     * Parses one endpoint as a person may type it. Ignores surrounding blanks, a leading
     * {@code http://}, and a trailing slash or comma.
     *
     * @throws InvalidInputException if the text is not a valid endpoint
     */
    public static Endpoint parse(String text) {
        List<String> items = TypedText.items(text);
        if (items.size() > 1) {
            throw bad(text, "is not a single address", EXAMPLE);
        }
        String address = items.getFirst();
        int scheme = address.indexOf("://");
        int start = scheme < 0 ? 0 : scheme + "://".length();
        int slash = address.indexOf('/', start);
        int end = slash < 0 ? address.length() : slash;
        boolean hasPath = end + 1 < address.length();
        String bare = address.substring(start, end);
        Endpoint endpoint =
                split(text, hasPath && scheme < 0 && !bare.contains(":") ? address : bare);
        if (hasPath || (scheme >= 0 && !isHttp(address.substring(0, scheme)))) {
            throw bad(text, "is a URL, not HOST:PORT", endpoint.toString());
        }
        return new Endpoint(endpoint.host, endpoint.port, mentionsHttps(address));
    }

    private static boolean isHttp(String scheme) {
        return scheme.equalsIgnoreCase("http") || scheme.equalsIgnoreCase("https");
    }

    /**
     * Parses the address of a member as nodes store and send it. The address must be a plain
     * {@code HOST:PORT} without the name of a network interface, because every release must be able
     * to read it.
     *
     * @throws InvalidInputException if the text has any other form
     */
    public static Endpoint parseStored(String text) {
        if (text.length() > MAX_STORED) {
            throw new InvalidInputException(
                    "the address is too long: " + text.length() + " characters; the limit is "
                            + MAX_STORED,
                    "use a shorter host name");
        }
        Endpoint endpoint = split(text, text);
        if (endpoint.host.contains("%") && !consistsOf(endpoint.host, IPV6_CHARACTERS)) {
            throw bad(
                    text,
                    "refers to a local interface, so it cannot be a member's address",
                    "use a host name, or an address without %");
        }
        return endpoint;
    }

    /** Splits an address into host and port. Error messages quote {@code typed}. */
    private static Endpoint split(String typed, String address) {
        if (address.isEmpty()) {
            throw bad(typed, "is not HOST:PORT", EXAMPLE);
        }
        int colon = address.lastIndexOf(':');
        if (colon <= 0 && consistsOf(address, ":")) {
            throw bad(
                    typed, "has no host", "127.0.0.1:" + port(typed, address.substring(colon + 1)));
        }
        boolean hasColon = colon > address.lastIndexOf(']');
        String host = host(typed, hasColon ? address.substring(0, colon) : address);
        if (!hasColon || address.endsWith(":")) {
            throw bad(typed, "has no port", new Endpoint(host, 7001).toString());
        }
        return new Endpoint(host, port(typed, address.substring(colon + 1)));
    }

    private static String host(String typed, String host) {
        if (host.startsWith("[") && host.endsWith("]")) {
            String inner = host.substring(1, host.length() - 1);
            int zone = inner.contains("%") ? inner.lastIndexOf('%') : inner.length();
            if (!inner.contains(":")
                    || !consistsOf(inner.substring(0, zone), IPV6_CHARACTERS)
                    || !consistsOf(inner.substring(zone), "%" + NAME_CHARACTERS)) {
                throw bad(typed, "has an invalid IPv6 address in brackets", "[::1]:7001");
            }
            return inner;
        }
        if (host.contains(":")) {
            throw bad(typed, "has more than one colon", "HOST:PORT, or [::1]:7001 for IPv6");
        }
        if (host.isEmpty() || !consistsOf(host, NAME_CHARACTERS)) {
            throw bad(typed, "has an invalid host name", EXAMPLE);
        }
        return host;
    }

    /**
     * Parses one or more endpoints with {@link #parse}, and drops duplicates. The endpoints are
     * separated by commas, semicolons or blanks.
     */
    public static List<Endpoint> parseList(String text) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (String item : TypedText.items(text)) {
            if (item.isEmpty() && !text.isBlank()) {
                throw bad(text, "has an empty item where HOST:PORT was expected", EXAMPLE);
            }
            Endpoint endpoint = parse(item);
            int known = endpoints.indexOf(endpoint);
            if (known < 0) {
                endpoints.add(endpoint);
            } else if (endpoint.https) {
                endpoints.set(known, endpoint);
            }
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
            return a.port != b.port || isAddress(a.host) && isAddress(b.host) && !a.equals(b);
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

    /** Returns the text form, with {@code https://} if the address demands TLS. */
    public String withScheme() {
        return https ? "https://" + this : toString();
    }

    /** Written by hand, because a record's generated equals adds tens of ms to CLI start-up. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Endpoint e
                && port == e.port
                && (host.equals(e.host) || HostPort.same(toString(), e.toString()));
    }

    @Override
    public int hashCode() {
        return HostPort.canonical(toString()).hashCode();
    }

    private static int port(String text, String digits) {
        int port = 0;
        for (int i = 0; i < digits.length() && port <= 65535; i++) {
            char c = digits.charAt(i);
            if (c < '0' || c > '9') {
                throw bad(text, "has a port that is not a number", EXAMPLE);
            }
            port = port * 10 + (c - '0');
        }
        if (port < 1 || port > 65535) {
            throw bad(text, "has a port outside the range 1 to 65535", EXAMPLE);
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

    private static InvalidInputException bad(String text, String problem, String next) {
        return new InvalidInputException("'" + text + "' " + problem, next);
    }
}
