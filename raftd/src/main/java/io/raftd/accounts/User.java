package io.raftd.accounts;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A stored user.
 *
 * @param roles in ascending order
 * @param hash the bcrypt hash of its password, or empty if it cannot log in
 * @param passwordSetAt the revision of the accounts that set the password. Tokens name it.
 */
public record User(List<String> roles, String hash, long passwordSetAt) {
    /** Each step of the cost doubles the time for which a login keeps all others waiting. */
    private static final Pattern BCRYPT =
            Pattern.compile("\\$2[aby]\\$(0[4-9]|1[0-5])\\$[./A-Za-z0-9]{53}");

    public User {
        roles = roles.stream().distinct().sorted().toList();
        checkHash(hash);
    }

    /** Throws IllegalArgumentException unless the text is empty or a hash. */
    public static void checkHash(String hash) {
        if (!hash.isEmpty() && !BCRYPT.matcher(hash).matches()) {
            throw new IllegalArgumentException(
                    "a password hash must be a bcrypt hash with a cost from 4 to 15");
        }
    }

    public User with(String role) {
        return new User(
                Stream.concat(roles.stream(), Stream.of(role)).toList(), hash, passwordSetAt);
    }

    public User without(String role) {
        return new User(
                roles.stream().filter(held -> !held.equals(role)).toList(), hash, passwordSetAt);
    }

    @Override
    public String toString() {
        return "a user with the roles " + roles;
    }
}
