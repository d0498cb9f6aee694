package io.raftd.kv.apply;

import static io.raftd.accounts.Accounts.ROOT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.accounts.Accounts;
import io.raftd.accounts.Permission;
import io.raftd.accounts.User;
import io.raftd.kv.command.AccountChange;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Declined.Cause;
import io.raftd.kv.mvcc.KeySpace;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Executes one change of the users and roles, on a copy of them. */
final class AccountEdit {
    private final Accounts old;
    private final AccountChange change;
    private final Map<String, User> users;
    private final Map<String, List<Permission>> roles;
    private final long revision;
    private boolean enabled;
    private byte[] signingKey;

    /** Whether the change can take a right away. */
    private boolean restricts = true;

    private AccountEdit(Accounts old, AccountChange change) {
        this.old = old;
        this.change = change;
        users = new TreeMap<>(old.users());
        roles = new TreeMap<>(old.roles());
        revision = old.revision() + 1;
        enabled = old.isEnabled();
        signingKey = old.signingKey();
    }

    static CommandResult apply(AccountChange change, KeySpace store) {
        Accounts old = store.accounts();
        AccountEdit edit = new AccountEdit(old, change);
        Cause refusal = edit.run();
        if (refusal != null) {
            return new Declined(refusal, store.revision());
        }
        if (Arrays.equals(edit.at(old.revision(), old.restrictedAt()).encoded(), old.encoded())) {
            return new CommandResult.Written(store.revision(), true, 0);
        }
        Accounts next = edit.at(edit.revision, edit.restricts ? edit.revision : old.restrictedAt());
        if (next.encoded().length > Accounts.MAX_BYTES) {
            return new Declined(Cause.TOO_MANY_ACCOUNTS, store.revision());
        }
        store.setAccounts(next);
        return new CommandResult.Written(store.revision(), false, 0);
    }

    private Accounts at(long newRevision, long restrictedAt) {
        return new Accounts(newRevision, restrictedAt, enabled, signingKey, users, roles);
    }

    /** Returns why authentication cannot be on with these users, or null if it can. */
    static @Nullable Cause lackOfRoot(Map<String, User> users) {
        User root = users.get(ROOT);
        if (root == null) {
            return Cause.NO_ROOT_USER;
        }
        return root.roles().contains(ROOT) ? null : Cause.NO_ROOT_ROLE;
    }

    private @Nullable Cause run() {
        Cause refusal = switch (change.action()) {
            case ENABLE -> enable();
            case DISABLE -> disable();
            case ADD_USER -> addUser();
            case ADD_ROLE -> addRole();
            case DELETE_USER -> users.remove(change.user()) == null ? Cause.USER_NOT_FOUND : null;
            case SET_PASSWORD, GRANT_ROLE, REVOKE_ROLE -> changeUser();
            case DELETE_ROLE -> deleteRole();
            case GRANT_PERMISSION, REVOKE_PERMISSION -> changeRole();
        };
        return refusal == null && enabled && lackOfRoot(users) != null
                ? Cause.ROOT_IS_NEEDED
                : refusal;
    }

    private @Nullable Cause enable() {
        enabled = true;
        signingKey = signingKey.length == 0 ? change.secret() : signingKey;
        return lackOfRoot(users);
    }

    private @Nullable Cause disable() {
        enabled = false;
        signingKey = Accounts.NO_KEY;
        return null;
    }

    private @Nullable Cause addUser() {
        restricts = false;
        return users.put(change.user(), withPassword(List.of())) == null ? null : Cause.USER_EXISTS;
    }

    private User withPassword(List<String> held) {
        return new User(held, new String(change.secret(), UTF_8), revision);
    }

    private @Nullable Cause changeUser() {
        User user = users.get(change.user());
        String role = change.role();
        if (user == null) {
            return Cause.USER_NOT_FOUND;
        }
        if (change.action() == AccountChange.Action.SET_PASSWORD) {
            users.put(change.user(), withPassword(user.roles()));
            return null;
        }
        if (change.action() == AccountChange.Action.GRANT_ROLE) {
            restricts = false;
            users.put(change.user(), user.with(role));
            return roles.containsKey(role) || old.isBuiltIn(role) ? null : Cause.ROLE_NOT_FOUND;
        }
        users.put(change.user(), user.without(role));
        return user.roles().contains(role) ? null : Cause.ROLE_NOT_GRANTED;
    }

    /** A built-in role that somebody holds counts as existing, since the new one would hide it. */
    private @Nullable Cause addRole() {
        String role = change.role();
        restricts = false;
        boolean held = !role.equals(ROOT)
                && users.values().stream().anyMatch(user -> user.roles().contains(role));
        return held || roles.put(role, List.of()) != null ? Cause.ROLE_EXISTS : null;
    }

    private @Nullable Cause deleteRole() {
        if (enabled && change.role().equals(ROOT)) {
            return Cause.ROOT_IS_NEEDED;
        }
        users.replaceAll((_, user) -> user.without(change.role()));
        return roles.remove(change.role()) == null ? Cause.ROLE_NOT_FOUND : null;
    }

    private @Nullable Cause changeRole() {
        List<Permission> granted = roles.get(change.role());
        if (granted == null) {
            return Cause.ROLE_NOT_FOUND;
        }
        TreeSet<Permission> permissions = new TreeSet<>(Permission.ORDER);
        permissions.addAll(granted);
        restricts = permissions.remove(change.permission());
        if (change.action() == AccountChange.Action.GRANT_PERMISSION) {
            permissions.add(change.permission());
        } else if (!restricts) {
            return Cause.PERMISSION_NOT_GRANTED;
        }
        roles.put(change.role(), List.copyOf(permissions));
        return null;
    }
}
