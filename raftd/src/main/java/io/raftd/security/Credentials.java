package io.raftd.security;

import io.netty.channel.Channel;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.CallerName;
import io.raftd.tls.AccessRole;
import io.raftd.tls.Certificates;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import org.jspecify.annotations.Nullable;

/**
 * What the other end of a connection has presented. With the cluster's users and roles,
 * {@link Callers} makes a {@link Caller} of it.
 *
 * @param host the IP address
 * @param secured whether the connection uses TLS
 * @param certificate the verified certificate, or null
 * @param token the token of a login, or null if there was none. It is empty if it cannot be valid.
 * @param forwards whether this is a member that passes on the writes of its own clients
 * @param needsLogin whether the caller has no rights without a login, even while authentication is
 *     off
 * @param audit the node's audit trail, or null for the node's own requests
 */
public record Credentials(
        String host,
        boolean secured,
        @Nullable Certified certificate,
        @Nullable String token,
        boolean forwards,
        boolean needsLogin,
        @Nullable AuditTrail audit) {
    /** Stands for a client that has presented nothing. */
    public static final Credentials ANYONE =
            new Credentials("", false, null, null, false, false, null);

    /**
     * A verified certificate.
     *
     * @param node the id of the node whose certificate this is, or null if it states none
     * @param rights those that it states or {@code [roles]} gives it, or null if neither does
     */
    public record Certified(
            X509Certificate x509,
            CallerName name,
            @Nullable String commonName,
            @Nullable String node,
            @Nullable Rights rights) {
        public Certified(X509Certificate x509, @Nullable String node, @Nullable Rights rights) {
            this(
                    x509,
                    CallerName.newBuilder()
                            .setName(Certificates.shortName(x509))
                            .setProven(true)
                            .build(),
                    Certificates.commonName(x509.getSubjectX500Principal()),
                    node,
                    rights);
        }
    }

    /** Returns the credentials of a connection without TLS. */
    public static Credentials plain(Channel channel, @Nullable AuditTrail audit) {
        return new Credentials(hostOf(channel), false, null, null, false, false, audit);
    }

    /** Returns the IP address at the other end of a channel. */
    public static String hostOf(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                ? remote.getAddress().getHostAddress()
                : "unknown";
    }

    public Credentials forwarding() {
        return new Credentials(host, secured, certificate, null, true, needsLogin, audit);
    }

    public Credentials withToken(String presented) {
        return new Credentials(host, secured, certificate, presented, forwards, needsLogin, audit);
    }

    /** Returns the node id that the certificate states, or null. */
    public @Nullable String node() {
        return certificate == null ? null : certificate.node;
    }

    /** Returns the rights that hold whatever the users and roles are, or null. */
    public @Nullable Rights fixedRights() {
        if (forwards) {
            return Rights.of(AccessRole.WRITER);
        }
        return certificate == null || token != null ? null : certificate.rights;
    }

    /** Records an action in the audit trail, under the name in the certificate. */
    public void record(String action, ErrorCode result, @Nullable String reason) {
        if (audit != null && audit.coversPlain()) {
            audit.record(
                    certificate == null ? null : certificate.name.getName(),
                    host,
                    action,
                    result,
                    reason);
        }
    }

    @Override
    public String toString() {
        return "the credentials of " + host;
    }
}
