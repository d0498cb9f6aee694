package io.raftd.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.AuthStatusResponse;
import io.raftd.etcd.wire.AuthenticateRequest;
import io.raftd.etcd.wire.AuthenticateResponse;
import io.raftd.etcd.wire.NameRequest;
import io.raftd.etcd.wire.RoleGetResponse;
import io.raftd.etcd.wire.RoleGrantRequest;
import io.raftd.etcd.wire.RolePermission;
import io.raftd.etcd.wire.RoleRequest;
import io.raftd.etcd.wire.RoleRevokeRequest;
import io.raftd.etcd.wire.RolesResponse;
import io.raftd.etcd.wire.UserAddRequest;
import io.raftd.etcd.wire.UserGrantRequest;
import io.raftd.etcd.wire.UserListResponse;
import io.raftd.etcd.wire.UserPasswordRequest;
import io.raftd.etcd.wire.UserRevokeRequest;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.AuthChange;
import io.raftd.protocol.wire.AuthChange.Action;
import io.raftd.protocol.wire.AuthRead;
import io.raftd.protocol.wire.KeyPermission;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.Request;
import io.raftd.security.Denial;
import io.raftd.server.access.PasswordLogins;
import java.util.Base64;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves etcd's Auth service: logins, users and roles. */
final class AuthService {
    private AuthService() {}

    static void authenticate(EtcdCall call, AuthenticateRequest request) {
        Runnable release = call.rpc().holdMemory();
        call.backend()
                .logins()
                .issueToken(
                        call.caller().credentials(),
                        request.getName(),
                        request.getPassword(),
                        call.rpc()::isOpen,
                        (outcome, token) -> {
                            release.run();
                            answer(call, outcome, token);
                        });
    }

    private static void answer(EtcdCall call, PasswordLogins.Outcome outcome, String token) {
        switch (outcome) {
            case DONE ->
                call.reply(AuthenticateResponse.newBuilder()
                        .setHeader(call.backend().header())
                        .setToken(token)
                        .build());
            case NOT_ENABLED -> call.fail(EtcdErrors.NO_AUTHENTICATION);
            case TOO_EARLY -> call.fail(EtcdErrors.of(Denial.OLD_RIGHTS));
            case WRONG -> call.fail(EtcdErrors.WRONG_LOGIN);
            case BUSY -> call.fail(RpcStatus.BUSY.because("too many pending logins"));
        }
    }

    static void status(EtcdCall call) {
        read(
                call,
                AuthRead.newBuilder(),
                all -> AuthStatusResponse.newBuilder()
                        .setHeader(call.backend().header())
                        .setEnabled(all.getEnabled())
                        .setAuthRevision(all.getRevision() + 1));
    }

    static void listUsers(EtcdCall call) {
        read(
                call,
                AuthRead.newBuilder(),
                all -> UserListResponse.newBuilder()
                        .setHeader(call.backend().header())
                        .addAllUsers(all.getUsersList().stream()
                                .map(AccountList.User::getName)
                                .toList()));
    }

    static void listRoles(EtcdCall call) {
        read(
                call,
                AuthRead.newBuilder(),
                all -> RolesResponse.newBuilder()
                        .setHeader(call.backend().header())
                        .addAllRoles(all.getRolesList().stream()
                                .map(AccountList.Role::getName)
                                .toList()));
    }

    static void getUser(EtcdCall call, NameRequest request) {
        read(
                call,
                AuthRead.newBuilder().setUser(request.getName()),
                one -> RolesResponse.newBuilder()
                        .setHeader(call.backend().header())
                        .addAllRoles(one.getUsers(0).getRolesList()));
    }

    static void getRole(EtcdCall call, RoleRequest request) {
        read(call, AuthRead.newBuilder().setRole(request.getRole()), one -> {
            RoleGetResponse.Builder role =
                    RoleGetResponse.newBuilder().setHeader(call.backend().header());
            for (KeyPermission permission : one.getRoles(0).getPermissionsList()) {
                role.addPermBuilder()
                        .setPermTypeValue(permission.getTypeValue())
                        .setKey(permission.getKeys().getKey())
                        .setRangeEnd(permission.getKeys().getEnd());
            }
            return role;
        });
    }

    private static void read(
            EtcdCall call, AuthRead.Builder read, Function<AccountList, Message.Builder> answer) {
        call.ask(
                Request.newBuilder().setAuthRead(read).build(),
                response -> call.reply(answer.apply(response.getAccounts()).build()));
    }

    static void enable(EtcdCall call) {
        change(call, of(Action.ENABLE), null);
    }

    static void disable(EtcdCall call) {
        change(call, of(Action.DISABLE), null);
    }

    static void addUser(EtcdCall call, UserAddRequest request) {
        AuthChange.Builder change = of(Action.ADD_USER).setUser(request.getName());
        if (!request.getOptions().getNoPassword()) {
            setPassword(change, request.getPassword(), request.getHashedPassword());
        }
        change(call, change, request.getName().isEmpty() ? EtcdErrors.NO_USER : null);
    }

    static void changePassword(EtcdCall call, UserPasswordRequest request) {
        AuthChange.Builder change = of(Action.SET_PASSWORD).setUser(request.getName());
        setPassword(change, request.getPassword(), request.getHashedPassword());
        change(call, change, null);
    }

    private static void setPassword(AuthChange.Builder change, String password, String hashed) {
        change.setPassword(password);
        try {
            change.setPasswordHash(new String(Base64.getDecoder().decode(hashed), UTF_8));
        } catch (IllegalArgumentException notBase64) {
            // The store refuses this like any other text that is no hash.
            change.setPasswordHash("?");
        }
    }

    static void deleteUser(EtcdCall call, NameRequest request) {
        change(call, of(Action.DELETE_USER).setUser(request.getName()), null);
    }

    static void grantRole(EtcdCall call, UserGrantRequest request) {
        change(
                call,
                of(Action.GRANT_ROLE).setUser(request.getUser()).setRole(request.getRole()),
                null);
    }

    static void revokeRole(EtcdCall call, UserRevokeRequest request) {
        change(
                call,
                of(Action.REVOKE_ROLE).setUser(request.getName()).setRole(request.getRole()),
                null);
    }

    static void addRole(EtcdCall call, NameRequest request) {
        change(
                call,
                of(Action.ADD_ROLE).setRole(request.getName()),
                request.getName().isEmpty() ? EtcdErrors.NO_ROLE : null);
    }

    static void deleteRole(EtcdCall call, RoleRequest request) {
        change(call, of(Action.DELETE_ROLE).setRole(request.getRole()), null);
    }

    static void grantPermission(EtcdCall call, RoleGrantRequest request) {
        RolePermission wanted = request.getPerm();
        AuthChange.Builder change = of(Action.GRANT_PERMISSION).setRole(request.getName());
        KeySpan keys = KvTranslation.span(wanted.getKey(), wanted.getRangeEnd());
        change.getPermissionBuilder().setTypeValue(wanted.getPermTypeValue()).setKeys(keys);
        boolean valid = !wanted.getKey().isEmpty()
                && Txns.range(keys).contains(wanted.getKey().toByteArray());
        RpcStatus flaw = valid ? null : EtcdErrors.INVALID_MANAGEMENT;
        change(call, change, request.hasPerm() ? flaw : EtcdErrors.NO_PERMISSION);
    }

    static void revokePermission(EtcdCall call, RoleRevokeRequest request) {
        AuthChange.Builder change = of(Action.REVOKE_PERMISSION).setRole(request.getRole());
        change.getPermissionBuilder()
                .setKeys(KvTranslation.span(request.getKey(), request.getRangeEnd()));
        change(call, change, null);
    }

    private static AuthChange.Builder of(Action action) {
        return AuthChange.newBuilder().setAction(action);
    }

    /**
     * Makes a change, and answers once it is in force on this node too.
     *
     * @param flaw what is wrong with the request, or null. Only who may send it is told.
     */
    private static void change(EtcdCall call, AuthChange.Builder change, @Nullable RpcStatus flaw) {
        Request request = Request.newBuilder().setAuthChange(change).build();
        if (flaw != null) {
            call.authorize(request, () -> call.fail(flaw));
        } else {
            call.ask(request, _ -> call.backend().authorizer().catchUp(call::replyEmpty));
        }
    }
}
