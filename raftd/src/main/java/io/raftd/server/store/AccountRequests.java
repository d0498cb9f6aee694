package io.raftd.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.accounts.Accounts;
import io.raftd.accounts.Permission;
import io.raftd.accounts.User;
import io.raftd.kv.command.AccountChange;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.Declined;
import io.raftd.kv.mvcc.LocalStore;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.AuthChange;
import io.raftd.protocol.wire.AuthRead;
import io.raftd.protocol.wire.KeyPermission;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.security.Passwords;
import io.raftd.security.Tokens;
import io.raftd.server.call.ClientRequest.Arrival;
import io.raftd.server.call.ClientResponse;
import io.raftd.text.Phrases;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Handles the requests that read and change users and roles. The methods throw
 * IllegalArgumentException for an invalid request.
 */
public record AccountRequests(StoreCalls calls, Passwords passwords, LocalStore store) {
    public void read(Arrival arrival, AuthRead read) {
        calls.read(arrival, StoreReader.QUERY, false, found -> list((StoreReader) found, read));
    }

    private static ClientResponse list(StoreReader store, AuthRead read) {
        Accounts accounts = store.accounts();
        User user = accounts.users().get(read.getUser());
        if (read.hasUser() && user == null) {
            return declined(Declined.Cause.USER_NOT_FOUND, store);
        }
        if (read.hasRole() && !accounts.roles().containsKey(read.getRole())) {
            return declined(Declined.Cause.ROLE_NOT_FOUND, store);
        }
        AccountList.Builder list = AccountList.newBuilder()
                .setEnabled(accounts.isEnabled())
                .setRevision(accounts.revision());
        accounts.users().forEach((name, each) -> {
            if (!read.hasRole() && (user == null || name.equals(read.getUser()))) {
                list.addUsersBuilder()
                        .setName(name)
                        .addAllRoles(each.roles())
                        .setHasPassword(!each.hash().isEmpty());
            }
        });
        accounts.roles().forEach((name, permissions) -> {
            if (read.hasRole()
                    ? name.equals(read.getRole())
                    : user == null || user.roles().contains(name)) {
                list.addRolesBuilder()
                        .setName(name)
                        .addAllPermissions(
                                permissions.stream().map(AccountRequests::wire).toList());
            }
        });
        return ClientResponse.of(Response.newBuilder().setAccounts(list));
    }

    private static ClientResponse declined(Declined.Cause cause, StoreReader store) {
        return ClientResponse.written(new Declined(cause, store.revision()));
    }

    public void change(Arrival arrival, Request request) {
        AuthChange wire = request.getAuthChange();
        AccountChange change = command(wire);
        if (onlyConfirms(request, store.reader().accounts())) {
            confirmDisabled(arrival);
        } else if (wire.getOnlyCompare() && wire.getAction() == AuthChange.Action.ADD_USER) {
            compare(arrival, wire);
        } else if (!setsPassword(wire) || wire.getPassword().isEmpty()) {
            calls.propose(arrival, request, change);
        } else {
            hashAndPropose(arrival, request, change);
        }
    }

    /** Returns whether a request turns authentication off in a cluster that never had users. */
    public static boolean onlyConfirms(Request request, Accounts accounts) {
        return request.getAuthChange().getAction() == AuthChange.Action.DISABLE
                && accounts.revision() == 0;
    }

    /** Answers without a write, because there is nothing to change. */
    private void confirmDisabled(Arrival arrival) {
        calls.read(arrival, StoreReader.QUERY, false, found -> {
            StoreReader now = (StoreReader) found;
            return ClientResponse.written(
                    now.accounts().isEnabled()
                            ? CommandResult.Rejected.RIGHTS_CHANGED
                            : new CommandResult.Written(now.revision(), true, 0));
        });
    }

    /** The read confirms that this node's copy of the hash is the current one. */
    private void compare(Arrival arrival, AuthChange wire) {
        String hash = Passwords.hashOf(wire.getUser(), store.reader().accounts());
        passwords.compare(arrival.caller().host(), wire.getPassword(), hash, verdict -> {
            if (verdict == Passwords.Verdict.BUSY) {
                arrival.answer(tooManyPasswords());
                return;
            }
            calls.read(arrival, StoreReader.QUERY, false, found -> {
                StoreReader now = (StoreReader) found;
                return verdict == Passwords.Verdict.RIGHT
                                && hash.equals(Passwords.hashOf(wire.getUser(), now.accounts()))
                        ? ClientResponse.written(new CommandResult.Written(now.revision(), true, 0))
                        : declined(Declined.Cause.USER_EXISTS, now);
            });
        });
    }

    private static ClientResponse tooManyPasswords() {
        return ClientResponse.failed(
                ErrorCode.BUSY, "too many passwords are waiting to be checked or hashed");
    }

    private void hashAndPropose(Arrival arrival, Request request, AccountChange change) {
        passwords.hash(arrival.caller().host(), request.getAuthChange().getPassword(), hash -> {
            if (hash == null) {
                arrival.answer(tooManyPasswords());
                return;
            }
            try {
                calls.propose(arrival, request, change.withSecret(hash.getBytes(UTF_8)));
            } catch (IllegalArgumentException e) {
                arrival.answer(ClientResponse.invalid(e));
            }
        });
    }

    private static boolean setsPassword(AuthChange wire) {
        return wire.getAction() == AuthChange.Action.ADD_USER
                || wire.getAction() == AuthChange.Action.SET_PASSWORD;
    }

    private static AccountChange command(AuthChange wire) {
        if (wire.getAction() == AuthChange.Action.UNSPECIFIED
                || wire.getAction() == AuthChange.Action.UNRECOGNIZED) {
            throw ClientResponse.unsupported("request");
        }
        if (wire.getAction() == AuthChange.Action.ENABLE) {
            return AccountChange.enable(Tokens.newKey());
        }
        boolean hashed = setsPassword(wire) && wire.getPassword().isEmpty();
        return new AccountChange(
                AccountChange.Action.valueOf(wire.getAction().name()),
                wire.getUser(),
                wire.getRole(),
                permission(wire.getPermission()),
                (hashed ? wire.getPasswordHash() : "").getBytes(UTF_8));
    }

    /** Decodes the users and roles of an import. */
    static Accounts imported(AccountList wire) {
        Map<String, List<Permission>> roles = new HashMap<>();
        for (AccountList.Role role : wire.getRolesList()) {
            // etcd can have one range twice in a role, and then allows what either does.
            Map<Permission, Permission> joined = new TreeMap<>(Permission.ORDER);
            for (KeyPermission each : role.getPermissionsList()) {
                Permission one = permission(each);
                joined.merge(
                        one,
                        one,
                        (a, b) -> a.type() == b.type()
                                ? a
                                : new Permission(Permission.Type.READWRITE, a.keys()));
            }
            roles.put(role.getName(), List.copyOf(joined.values()));
        }
        Map<String, User> users = new HashMap<>();
        for (AccountList.User user : wire.getUsersList()) {
            // Otherwise a name that meant nothing in the other store could be a built-in role.
            List<String> held = user.getRolesList().stream()
                    .filter(role -> role.equals(Accounts.ROOT) || roles.containsKey(role))
                    .toList();
            users.put(user.getName(), new User(held, user.getPasswordHash(), 0));
        }
        byte[] key = wire.getEnabled() ? Tokens.newKey() : Accounts.NO_KEY;
        Accounts accounts = new Accounts(0, 0, wire.getEnabled(), key, users, roles);
        if (accounts.encoded().length > Accounts.MAX_BYTES) {
            throw new IllegalArgumentException("the users and roles are too large: "
                    + Phrases.size(accounts.encoded().length) + "; the limit is "
                    + Phrases.size(Accounts.MAX_BYTES));
        }
        return accounts;
    }

    private static Permission permission(KeyPermission wire) {
        if (wire.getType() == KeyPermission.Type.UNRECOGNIZED) {
            throw ClientResponse.unsupported("permission");
        }
        return new Permission(
                Permission.Type.valueOf(wire.getType().name()), Txns.range(wire.getKeys()));
    }

    private static KeyPermission wire(Permission permission) {
        return KeyPermission.newBuilder()
                .setType(KeyPermission.Type.valueOf(permission.type().name()))
                .setKeys(Txns.span(permission.keys()))
                .build();
    }
}
