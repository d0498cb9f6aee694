package io.raftd.security;

import io.raftd.accounts.Accounts;
import io.raftd.protocol.wire.CallerName;
import io.raftd.tls.AccessRole;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tells who has presented some credentials. The first of these decides: a token, the role that a
 * certificate states or {@code [roles]} gives it, a stored user with the certificate's common name,
 * and {@code monitor} for other certificates. Without any, a caller may do nothing, unless
 * authentication is off and the node is open. Use this class only on the event loop.
 */
public final class Callers {
    private static final int MAX_TOKENS = 4096;

    private Accounts known = Accounts.NONE;
    private final Map<String, Named> byToken = new HashMap<>();
    private final Map<String, Named> byUser = new HashMap<>();

    private record Named(CallerName name, @Nullable Rights rights) {}

    public Caller identify(Credentials credentials, Accounts accounts, boolean provisional) {
        if (accounts != known || byToken.size() >= MAX_TOKENS) {
            known = accounts;
            byToken.clear();
            byUser.clear();
        }
        Named named = find(credentials);
        return new Caller(credentials, accounts, named.name, named.rights, provisional, false);
    }

    private Named find(Credentials credentials) {
        Credentials.Certified certificate = credentials.certificate();
        String token = credentials.token();
        if (token != null && known.isEnabled()) {
            Named user = byToken.computeIfAbsent(token, _ -> user(Tokens.userOf(token, known)));
            return user == null ? anonymous(credentials, null) : user;
        }
        if (credentials.forwards()) {
            CallerName member = certificate == null ? address(credentials) : certificate.name();
            return new Named(member, credentials.fixedRights());
        }
        if (certificate == null) {
            boolean open = !known.isEnabled() && !credentials.needsLogin();
            return anonymous(credentials, open ? Rights.of(AccessRole.ADMIN) : null);
        }
        Named user = certificate.rights() == null ? user(certificate.commonName()) : null;
        return user != null
                ? user
                : new Named(
                        checked(certificate.name()),
                        Objects.requireNonNullElse(
                                certificate.rights(), Rights.of(AccessRole.MONITOR)));
    }

    private @Nullable Named user(@Nullable String name) {
        if (name == null || !known.users().containsKey(name)) {
            return null;
        }
        return byUser.computeIfAbsent(name, _ -> {
            Rights rights = Rights.ofUser(name, known);
            CallerName.Builder logged = CallerName.newBuilder()
                    .setName(name)
                    .setProven(true)
                    .setLimited(!rights.include(AccessRole.WRITER));
            return new Named(checked(logged.build()), rights);
        });
    }

    private Named anonymous(Credentials credentials, @Nullable Rights rights) {
        return new Named(checked(address(credentials)), rights);
    }

    private static CallerName address(Credentials credentials) {
        return CallerName.newBuilder().setName(credentials.host()).build();
    }

    private CallerName checked(CallerName name) {
        return known.revision() == 0
                ? name
                : name.toBuilder().setCheckedAt(known.revision()).build();
    }
}
