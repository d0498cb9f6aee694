package io.raftd.client;

import io.raftd.protocol.Endpoint;
import io.raftd.text.InvalidInputException;
import io.raftd.tls.TlsCredentials;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints and timeouts with which a client connects to a cluster.
 *
 * @param endpoints the addresses of one or more nodes
 * @param timeout the total time allowed for one request, including retries
 * @param dialTimeout the time allowed for connecting to a node, including the handshake
 * @param tls the client's certificate and trusted CAs, or null for plain connections
 * @param login the user to log in as, or null for none
 * @param plainPasswords whether a password may leave this machine without TLS
 */
public record ClientOptions(
        List<Endpoint> endpoints,
        Duration timeout,
        Duration dialTimeout,
        @Nullable TlsCredentials tls,
        @Nullable Login login,
        boolean plainPasswords) {
    /** Creates options with which a password leaves this machine only over TLS. */
    public ClientOptions(
            List<Endpoint> endpoints,
            Duration timeout,
            Duration dialTimeout,
            @Nullable TlsCredentials tls,
            @Nullable Login login) {
        this(endpoints, timeout, dialTimeout, tls, login, false);
    }

    /** Creates options for plain connections. */
    public ClientOptions(List<Endpoint> endpoints, Duration timeout, Duration dialTimeout) {
        this(endpoints, timeout, dialTimeout, null);
    }

    /** Creates options without a login. */
    public ClientOptions(
            List<Endpoint> endpoints,
            Duration timeout,
            Duration dialTimeout,
            @Nullable TlsCredentials tls) {
        this(endpoints, timeout, dialTimeout, tls, null);
    }

    public ClientOptions {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("no endpoint was specified");
        }
        if (timeout.isNegative()
                || timeout.isZero()
                || dialTimeout.isNegative()
                || dialTimeout.isZero()) {
            throw new IllegalArgumentException("timeout " + timeout + " and dial timeout "
                    + dialTimeout + " must be greater than zero");
        }
    }

    /**
     * Returns options for plain connections, with a timeout of 10 s.
     *
     * @param endpoints one or more {@code HOST:PORT}, separated by commas. One with
     *     {@code https://} needs {@link #withTls}.
     */
    public static ClientOptions of(String endpoints) {
        return new ClientOptions(
                Endpoint.parseList(endpoints), Duration.ofSeconds(10), Duration.ofSeconds(2));
    }

    /** Returns these options with another time limit for each request, including its retries. */
    public ClientOptions withTimeout(Duration other) {
        return new ClientOptions(endpoints, other, dialTimeout, tls, login, plainPasswords);
    }

    /** Returns these options with other TLS credentials, or with none. */
    public ClientOptions withTls(@Nullable TlsCredentials other) {
        return new ClientOptions(endpoints, timeout, dialTimeout, other, login, plainPasswords);
    }

    /** Returns these options with another login, or with none. */
    public ClientOptions withLogin(@Nullable Login other) {
        return new ClientOptions(endpoints, timeout, dialTimeout, tls, other, plainPasswords);
    }

    /**
     * Returns these options with the permission to send passwords to other machines without TLS.
     * Anybody on the network can read them then.
     */
    public ClientOptions withPlainPasswords() {
        return new ClientOptions(endpoints, timeout, dialTimeout, tls, login, true);
    }

    /** Throws if an endpoint demands TLS, and these options have none. */
    void checkHttps() {
        for (Endpoint endpoint : endpoints) {
            if (endpoint.https() && tls == null) {
                throw new InvalidInputException(
                        endpoint.withScheme() + " requires TLS, but no CA is configured",
                        "call withTls to configure one, or remove https:// from the endpoint");
            }
        }
    }

    /**
     * Returns the timeout to send to the node, in ms, for a request with {@code left} ns remaining.
     * The timeout is 10% shorter than the remaining time, so that the node's answer arrives in
     * time. The minimum is 1 ms.
     */
    static int timeoutAtNode(long left) {
        long ms = TimeUnit.NANOSECONDS.toMillis(left);
        return Math.clamp(ms - ms / 10, 1, Integer.MAX_VALUE);
    }
}
