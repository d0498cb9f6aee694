package io.raftd.security;

import com.google.protobuf.ByteString;
import io.netty.channel.Channel;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.CallerName;
import io.raftd.protocol.wire.Request;
import io.raftd.tls.AccessRole;
import io.raftd.tls.Certificates;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated party at the other end of a connection.
 *
 * @param certificate the verified certificate, or null on a plain connection
 * @param prefix the prefix of the keys that the caller may use. An empty prefix allows all keys.
 * @param host the caller's IP address
 * @param audit the node's audit trail, or null if the node does not use TLS
 * @param name what the log calls the caller: the name in its certificate, or else its IP address
 * @param forwards whether the caller is a member that passes on the writes of its own clients
 */
public record Caller(
        @Nullable X509Certificate certificate,
        AccessRole role,
        ByteString prefix,
        String host,
        @Nullable AuditTrail audit,
        CallerName name,
        boolean forwards) {
    public Caller(
            @Nullable X509Certificate certificate,
            AccessRole role,
            ByteString prefix,
            String host,
            @Nullable AuditTrail audit) {
        this(
                certificate,
                role,
                prefix,
                host,
                audit,
                CallerName.newBuilder()
                        .setName(certificate == null ? host : Certificates.shortName(certificate))
                        .setProven(certificate != null)
                        .build(),
                false);
    }
    /**
     * Stands for every caller on a node that does not use TLS. Such a node allows everything and
     * audits nothing.
     */
    public static final Caller ANYONE =
            new Caller(null, AccessRole.ADMIN, ByteString.EMPTY, "", null);

    /** Returns a caller like {@link #ANYONE} that knows its host. */
    public static Caller plain(Channel channel) {
        return new Caller(null, AccessRole.ADMIN, ByteString.EMPTY, hostOf(channel), null);
    }

    /** Returns the IP address at the other end of a channel. */
    public static String hostOf(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                ? remote.getAddress().getHostAddress()
                : "unknown";
    }

    /**
     * Returns this caller as a member that forwards writes. It gets the role for that, because a
     * certificate from an external certificate authority names none.
     */
    public Caller forwarding() {
        return new Caller(certificate, AccessRole.WRITER, prefix, host, audit, name, true);
    }

    /** Returns on whose behalf a request comes. Only a member may speak for another caller. */
    public CallerName nameFor(Request request) {
        return forwards ? request.getCaller() : name;
    }

    /** Records an action in the audit trail, and returns whether it is not a recent repetition. */
    public boolean record(String action, ErrorCode result, @Nullable String reason) {
        return audit != null && audit.record(certificate, host, action, result, reason);
    }
}
