package io.raftd.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.raftd.accounts.Accounts;
import io.raftd.keys.KeyRange;
import io.raftd.keys.KeyRanges;
import io.raftd.keys.LockKeys;
import io.raftd.tls.AccessRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * What a caller may do.
 *
 * @param role it applies to the whole cluster, unless there is a prefix
 * @param readable the keys that the caller may read, even if its role does not allow that
 * @param prefix the prefix in a certificate, or empty. It also owns the caller's leases.
 * @param user the stored user whose rights these are, or empty
 */
public record Rights(
        AccessRole role, KeyRanges readable, KeyRanges writable, ByteString prefix, String user) {
    private static final Map<AccessRole, Rights> OF_ROLES = new EnumMap<>(AccessRole.class);

    static {
        for (AccessRole role : AccessRole.values()) {
            OF_ROLES.put(role, within(KeyRanges.ALL, role, ""));
        }
    }

    public static Rights of(AccessRole role) {
        return requireNonNull(OF_ROLES.get(role));
    }

    /** Returns the rights of a certificate. Its prefix also allows the locks with such names. */
    public static Rights of(AccessRole role, String prefix) {
        if (prefix.isEmpty()) {
            return of(role);
        }
        List<KeyRange> ranges = new ArrayList<>(LockKeys.ranges(prefix));
        ranges.add(KeyRange.prefix(prefix.getBytes(UTF_8)));
        return within(KeyRanges.of(ranges), role, prefix);
    }

    private static Rights within(KeyRanges keys, AccessRole role, String prefix) {
        return new Rights(
                role,
                role.includes(AccessRole.READER) ? keys : KeyRanges.NONE,
                role.includes(AccessRole.WRITER) ? keys : KeyRanges.NONE,
                ByteString.copyFromUtf8(prefix),
                "");
    }

    /** Returns the rights of a stored user: all that any of its roles gives. */
    static Rights ofUser(String name, Accounts accounts) {
        AccessRole role = requireNonNull(accounts.users().get(name)).roles().stream()
                .filter(accounts::isBuiltIn)
                .map(held -> held.equals(Accounts.ROOT) ? AccessRole.ADMIN : AccessRole.parse(held))
                .max(Comparator.naturalOrder())
                .orElse(AccessRole.MONITOR);
        Accounts.Grants stored = accounts.grantsOf(name);
        return new Rights(
                role,
                role.includes(AccessRole.READER) ? KeyRanges.ALL : stored.readable(),
                role.includes(AccessRole.WRITER) ? KeyRanges.ALL : stored.writable(),
                ByteString.EMPTY,
                name);
    }

    /** Returns whether the caller has this role for the whole cluster. */
    public boolean include(AccessRole needed) {
        return needed == AccessRole.MONITOR || prefix.isEmpty() && role.includes(needed);
    }

    public boolean isUser() {
        return !user.isEmpty();
    }
}
