package io.raftd.accounts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.keys.KeyRanges;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The users and roles at one moment, and whether callers have to prove who they are. */
public final class Accounts {
    /** The user that authentication needs, and its role, which allows everything. */
    public static final String ROOT = "root";

    /** The roles that need no definition. A stored role of that name hides one, except root. */
    public static final List<String> BUILT_IN =
            List.of("monitor", "reader", "writer", "admin", ROOT);

    /** The limit for the encoded size. All replicas must agree on it. */
    public static final int MAX_BYTES = 1 << 20;

    public static final int MAX_NAME_BYTES = 255;
    public static final byte[] NO_KEY = {};
    public static final Accounts NONE = new Accounts(0, 0, false, NO_KEY, Map.of(), Map.of());

    private final long revision;
    private final long restrictedAt;
    private final boolean enabled;
    private final byte[] signingKey;
    private final SortedMap<String, User> users;
    private final SortedMap<String, List<Permission>> roles;
    private final byte[] encoded;

    /** The ranges that have been asked for. Only the event loop uses them. */
    private final Map<String, Grants> grants = new HashMap<>();

    /** What the stored roles of a user allow together. */
    public record Grants(KeyRanges readable, KeyRanges writable) {}

    /** Throws IllegalArgumentException for a name or a range that cannot be stored. */
    public Accounts(
            long revision,
            long restrictedAt,
            boolean enabled,
            byte[] signingKey,
            Map<String, User> users,
            Map<String, List<Permission>> roles) {
        this.revision = revision;
        this.restrictedAt = restrictedAt;
        this.enabled = enabled;
        this.signingKey = signingKey;
        this.users = Collections.unmodifiableSortedMap(new TreeMap<>(users));
        this.roles = Collections.unmodifiableSortedMap(new TreeMap<>(roles));
        users.keySet().forEach(Accounts::checkName);
        roles.keySet().forEach(Accounts::checkName);
        if (!roles.values().stream().flatMap(List::stream).allMatch(Permission::isValid)) {
            throw new IllegalArgumentException(
                    "invalid role: one of its permissions covers an empty key range");
        }
        encoded = AccountsFormat.encode(this);
    }

    /** Throws IllegalArgumentException unless a user or a role can have this name. */
    public static void checkName(String name) {
        int bytes = name.getBytes(UTF_8).length;
        if (bytes == 0 || bytes > MAX_NAME_BYTES) {
            throw new IllegalArgumentException("the name is " + bytes
                    + " bytes long; it must be 1 to " + MAX_NAME_BYTES + " bytes");
        }
    }

    /** Returns the number of changes so far. */
    public long revision() {
        return revision;
    }

    /** Returns the revision of the last change that may have taken a right away. */
    public long restrictedAt() {
        return restrictedAt;
    }

    public boolean isEnabled() {
        return enabled;
    }

    /** Returns the key that signs tokens. A new cluster has none until its leader chooses one. */
    public byte[] signingKey() {
        return signingKey;
    }

    public SortedMap<String, User> users() {
        return users;
    }

    /** Returns the stored roles, each with its permissions in {@link Permission#ORDER}. */
    public SortedMap<String, List<Permission>> roles() {
        return roles;
    }

    /** Returns the bytes of {@link AccountsFormat}, which must not be modified. */
    public byte[] encoded() {
        return encoded;
    }

    /** Estimates the heap size. */
    public long heapBytes() {
        return revision == 0 ? 0 : 4L * encoded.length;
    }

    public boolean isBuiltIn(String role) {
        return role.equals(ROOT) || BUILT_IN.contains(role) && !roles.containsKey(role);
    }

    public Accounts withoutKey() {
        return new Accounts(revision, restrictedAt, enabled, NO_KEY, users, roles);
    }

    /** Returns these accounts as the change that follows others. */
    public Accounts replacing(Accounts old) {
        long next = old.revision + 1;
        return new Accounts(next, next, enabled, signingKey, users, roles);
    }

    /** Returns what a user's stored roles allow. An unknown user may do nothing. */
    public Grants grantsOf(String name) {
        User user = users.get(name);
        return user == null
                ? new Grants(KeyRanges.NONE, KeyRanges.NONE)
                : grants.computeIfAbsent(
                        name,
                        _ -> new Grants(
                                keysExcept(Permission.Type.WRITE, user),
                                keysExcept(Permission.Type.READ, user)));
    }

    private KeyRanges keysExcept(Permission.Type excluded, User user) {
        return KeyRanges.of(user.roles().stream()
                .flatMap(role -> roles.getOrDefault(role, List.of()).stream())
                .filter(permission -> permission.type() != excluded)
                .map(Permission::keys)
                .toList());
    }
}
