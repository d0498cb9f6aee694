package io.raftctl.etcd;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftctl.cluster.KeyTally;
import io.raftd.accounts.Accounts;
import io.raftd.accounts.User;
import io.raftd.etcd.wire.RolePermission;
import io.raftd.etcd.wire.StoredRole;
import io.raftd.etcd.wire.StoredUser;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.text.Phrases;

/** Translates the users and roles that etcd stores. */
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
                            "etcd's " + kind + " " + KeyTally.quote(ByteString.copyFromUtf8(name))
                                    + ": " + e.getMessage())
                    .withNext("replace that " + kind + " in etcd, or leave all out with --merge");
        }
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
