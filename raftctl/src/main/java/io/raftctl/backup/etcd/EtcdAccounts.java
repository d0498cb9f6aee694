package io.raftctl.backup.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;

import io.raftctl.cli.Failure;
import io.raftctl.storage.keys.KeyTally;
import io.raftd.accounts.Accounts;
import io.raftd.accounts.User;
import io.raftd.etcd.wire.RolePermission;
import io.raftd.etcd.wire.StoredRole;
import io.raftd.etcd.wire.StoredUser;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.KeyPermission;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.text.Phrases;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Translates the users and roles that etcd stores, and compares them with raftd's. */
final class EtcdAccounts {
    private static final ByteString FIRST_KEY = ByteString.copyFrom(new byte[1]);

    private EtcdAccounts() {}

    static AccountList.User user(StoredUser user) {
        return AccountList.User.newBuilder()
                .setName(user.getName())
                .addAllRoles(user.getRolesList())
                .setPasswordHash(user.getOptions().getNoPassword() ? "" : user.getPasswordHash())
                .build();
    }

    /** Leaves out the permissions for no key at all, which old releases of etcd accept. */
    static AccountList.Role role(StoredRole role) {
        AccountList.Role.Builder result = AccountList.Role.newBuilder().setName(role.getName());
        for (RolePermission each : role.getPermissionsList()) {
            boolean fromStart = each.getKey().isEmpty() && !each.getRangeEnd().isEmpty();
            ByteString first = fromStart ? FIRST_KEY : each.getKey();
            KeySpan keys = KeySpan.newBuilder()
                    .setKey(first)
                    .setEnd(each.getRangeEnd())
                    .build();
            if (!first.isEmpty() && Txns.range(keys).contains(first.toByteArray())) {
                result.addPermissionsBuilder()
                        .setTypeValue(each.getPermTypeValue())
                        .setKeys(keys);
            }
        }
        return result.build();
    }

    /** Fails for a user or role that raftd cannot store, before anything is sent. */
    static void check(AccountList accounts) {
        for (AccountList.User user : accounts.getUsersList()) {
            check("user", user.getName(), user.getPasswordHash());
        }
        accounts.getRolesList().forEach(role -> check("role", role.getName(), ""));
    }

    private static void check(String kind, String name, String hash) {
        try {
            Accounts.checkName(name);
            User.checkHash(hash);
        } catch (IllegalArgumentException e) {
            throw new Failure(
                            ErrorCode.INVALID,
                            "etcd's " + kind + " " + quote(name) + ": " + e.getMessage())
                    .withNext("replace that " + kind
                            + " in etcd, or skip all users and roles with --merge");
        }
    }

    /** Returns whether an exact import takes etcd's users and roles, or else keeps raftd's. */
    static boolean replaces(AccountList etcd, AccountList raftd) {
        return !isEmpty(etcd) && (etcd.getEnabled() || !raftd.getEnabled());
    }

    /** Names the users, roles and grants that only raftd has. */
    static List<String> surplus(AccountList etcd, AccountList raftd) {
        Map<Message, String> surplus = parts(raftd);
        surplus.keySet().removeAll(parts(etcd).keySet());
        return surplus.values().stream().distinct().toList();
    }

    /** Splits accounts into single users, roles and grants, each with its description. */
    private static Map<Message, String> parts(AccountList accounts) {
        Map<Message, String> parts = new LinkedHashMap<>();
        for (AccountList.User user : accounts.getUsersList()) {
            var bare = AccountList.User.newBuilder().setName(user.getName()).build();
            String name = "the user " + quote(user.getName());
            parts.put(bare, name);
            for (String role : user.getRolesList()) {
                parts.put(
                        bare.toBuilder().addRoles(role).build(),
                        "the role " + quote(role) + " of " + name);
            }
        }
        for (AccountList.Role role : accounts.getRolesList()) {
            var bare = AccountList.Role.newBuilder().setName(role.getName()).build();
            String name = "the role " + quote(role.getName());
            parts.put(bare, name);
            for (KeyPermission each : role.getPermissionsList()) {
                for (KeyPermission right : rights(each)) {
                    parts.put(
                            bare.toBuilder().addPermissions(right).build(),
                            "a permission of " + name);
                }
            }
        }
        return parts;
    }

    /** Splits a permission into reading and writing, and spells its range as raftd does. */
    private static List<KeyPermission> rights(KeyPermission permission) {
        KeySpan keys = Txns.span(Txns.range(permission.getKeys()));
        return Stream.of(KeyPermission.Type.READ, KeyPermission.Type.WRITE)
                .filter(type -> permission.getType() == type
                        || permission.getType() == KeyPermission.Type.READWRITE)
                .map(type ->
                        KeyPermission.newBuilder().setType(type).setKeys(keys).build())
                .toList();
    }

    private static String quote(String name) {
        return KeyTally.quote(ByteString.copyFromUtf8(name));
    }

    static boolean isEmpty(AccountList accounts) {
        return accounts.getUsersCount() == 0 && accounts.getRolesCount() == 0;
    }

    /** Returns a phrase such as "2 users and 1 role". */
    static String count(AccountList accounts) {
        return Phrases.count(accounts.getUsersCount(), "user") + " and "
                + Phrases.count(accounts.getRolesCount(), "role");
    }
}
