package io.raftd.security;

import com.google.protobuf.ByteString;

import io.raftd.accounts.Accounts;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.CallerName;
import io.raftd.protocol.wire.Request;
import io.raftd.tls.AccessRole;

import org.jspecify.annotations.Nullable;

/**
 * A name with rights. A certificate or a password only proves the name.
 *
 * @param accounts the users and roles from which the rights were derived
 * @param name what the log calls the caller: its user, its certificate, or else its IP address
 * @param rights null if the caller must log in, its login does not hold, or it is removed
 * @param provisional whether the node knows that there are newer users and roles
 * @param removed whether the certificate is that of a node whose id is removed
 */
public record Caller(
        Credentials credentials,
        Accounts accounts,
        CallerName name,
        @Nullable Rights rights,
        boolean provisional,
        boolean removed) {
    /** The node itself, which may do everything. */
    public static final Caller NODE = new Caller(
            Credentials.ANYONE,
            Accounts.NONE,
            CallerName.getDefaultInstance(),
            Rights.of(AccessRole.ADMIN),
            false,
            false);

    /** Returns this caller without any rights, because its node is removed. */
    public Caller asRemoved() {
        return new Caller(credentials, accounts, name, null, provisional, true);
    }

    public String host() {
        return credentials.host();
    }

    /** Returns the prefix in the caller's certificate, or nothing. */
    public ByteString prefix() {
        return rights == null ? ByteString.EMPTY : rights.prefix();
    }

    /** Returns the name of the stored user, or "" if the caller is none. */
    public String user() {
        return rights == null ? "" : rights.user();
    }

    /** Returns on whose behalf a request comes. Only a member may speak for another caller. */
    public CallerName nameFor(Request request) {
        return credentials.forwards() ? request.getCaller() : name;
    }

    /**
     * Records an action in the audit trail, and returns whether it is not a recent repetition. A
     * node that has neither TLS nor users records nothing.
     */
    public boolean record(String action, ErrorCode result, @Nullable String reason) {
        AuditTrail audit = credentials.audit();
        return audit != null
                && (audit.coversPlain() || accounts.revision() > 0)
                && audit.record(
                        name.getProven() ? name.getName() : null, host(), action, result, reason);
    }
}
