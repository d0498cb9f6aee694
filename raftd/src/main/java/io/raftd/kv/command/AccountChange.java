package io.raftd.kv.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.accounts.Accounts;
import io.raftd.accounts.Permission;
import io.raftd.accounts.User;
import io.raftd.keys.KeyRange;

/**
 * A command that changes the users and roles. What an action does not use is empty.
 *
 * @param secret the hash of a password, or with {@link Action#ENABLE} a new key for tokens
 */
public record AccountChange(
        Action action, String user, String role, Permission permission, byte[] secret)
        implements MvccCommand {
    /** The feature level of users and roles. */
    public static final int ACCOUNTS_LEVEL = 4;

    public static final Permission NO_PERMISSION =
            new Permission(Permission.Type.READ, KeyRange.of(new byte[0]));

    /** The order is part of the log format. */
    public enum Action {
        ENABLE,
        DISABLE,
        ADD_USER,
        DELETE_USER,
        SET_PASSWORD,
        GRANT_ROLE,
        REVOKE_ROLE,
        ADD_ROLE,
        DELETE_ROLE,
        GRANT_PERMISSION,
        REVOKE_PERMISSION
    }

    public AccountChange {
        if (action == Action.ADD_USER || !user.isEmpty()) {
            Accounts.checkName(user);
        }
        if (action == Action.ADD_ROLE || !role.isEmpty()) {
            Accounts.checkName(role);
        }
        if (action != Action.ENABLE) {
            User.checkHash(new String(secret, UTF_8));
        }
        if (action == Action.GRANT_PERMISSION && !permission.isValid()) {
            throw new IllegalArgumentException("the range of keys is empty");
        }
    }

    public static AccountChange enable(byte[] signingKey) {
        return new AccountChange(Action.ENABLE, "", "", NO_PERMISSION, signingKey);
    }

    public AccountChange withSecret(byte[] other) {
        return new AccountChange(action, user, role, permission, other);
    }
}
