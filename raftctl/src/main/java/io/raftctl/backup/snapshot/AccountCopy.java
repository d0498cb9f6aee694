package io.raftctl.backup.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.storage.keys.Store;
import io.raftd.client.ClusterClient;
import io.raftd.client.Login;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.AuthChange;
import io.raftd.protocol.wire.AuthChange.Action;
import io.raftd.protocol.wire.KeyPermission;
import io.raftd.protocol.wire.Request;
import io.raftd.text.Step;

import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/**
 * Gives a cluster without users those of a backup, and then lets the restore run.
 *
 * <p>Authentication is on before the first key is sent, so the keys are never open. The operator
 * may have no login for the backup's users. The restore therefore runs as a temporary user, whose
 * password only this process knows. If the process is killed, that user marks the copy as
 * unfinished.
 */
final class AccountCopy {
    private static final String TEMPORARY_USER = "raftctl-restore";

    private final Globals globals;
    private final ClusterClient client;
    private final Login login = new Login(TEMPORARY_USER, UUID.randomUUID().toString());

    AccountCopy(Globals globals, ClusterClient client) {
        this.globals = globals;
        this.client = client;
    }

    /** Returns whether the cluster has users, other than those of an unfinished copy. */
    static boolean hasUsers(ClusterClient client) {
        AccountList present = Store.of(client).accounts();
        return present.getEnabled()
                || present.getUsersCount() > 0
                        && present.getUsersList().stream()
                                .noneMatch(user -> user.getName().equals(TEMPORARY_USER));
    }

    /** Deletes the temporary user of a restore that was killed after it had copied the accounts. */
    void finishEarlierCopy() {
        if (Store.of(client).accounts().getUsersList().stream()
                .anyMatch(user -> user.getName().equals(TEMPORARY_USER))) {
            deleteTemporaryUser(client);
        }
    }

    /** Copies the accounts, and returns the result of {@code restore}, which gets an admin. */
    <T> T around(AccountList saved, Function<ClusterClient, T> restore) {
        globals.fence().check(client);
        addUser(
                change(Action.ADD_USER)
                        .setUser(TEMPORARY_USER)
                        .setPassword(saved.getEnabled() ? login.password() : ""),
                List.of());
        globals.invocation().changed();
        saved.getRolesList().forEach(this::addRole);
        for (AccountList.User user : saved.getUsersList()) {
            if (!user.getName().equals(TEMPORARY_USER)) {
                addUser(
                        change(Action.ADD_USER)
                                .setUser(user.getName())
                                .setPasswordHash(user.getPasswordHash()),
                        user.getRolesList());
            }
        }
        if (!saved.getEnabled()) {
            deleteTemporaryUser(client);
            return restore.apply(client);
        }
        apply(change(Action.GRANT_ROLE).setUser(TEMPORARY_USER).setRole("root"));
        Outcome enabled = send(client, change(Action.ENABLE));
        // If the answer is lost, the request is repeated, and then needs a login.
        if (enabled.code() != ErrorCode.DENIED) {
            Failure.check(enabled);
        }
        try (ClusterClient admin = globals.clients().as(login)) {
            try {
                if (!Store.of(admin).accounts().getEnabled()) {
                    throw new Failure(ErrorCode.FAILED, "could not turn authentication on")
                            .withNext("run this command again");
                }
                return restore.apply(admin);
            } catch (Failure e) {
                throw e.then(
                        Step.note("the cluster now has the backup's users; log in as one of them"
                                + " with --user"));
            } finally {
                deleteTemporaryUser(admin);
            }
        }
    }

    private void addRole(AccountList.Role role) {
        deleteIfPresent(change(Action.DELETE_ROLE).setRole(role.getName()));
        apply(change(Action.ADD_ROLE).setRole(role.getName()));
        for (KeyPermission each : role.getPermissionsList()) {
            apply(change(Action.GRANT_PERMISSION).setRole(role.getName()).setPermission(each));
        }
    }

    private void addUser(AuthChange.Builder add, List<String> roles) {
        deleteIfPresent(change(Action.DELETE_USER).setUser(add.getUser()));
        apply(add);
        roles.forEach(
                role -> apply(change(Action.GRANT_ROLE).setUser(add.getUser()).setRole(role)));
    }

    private void deleteIfPresent(AuthChange.Builder delete) {
        Outcome outcome = send(client, delete);
        if (outcome.code() != ErrorCode.NOT_FOUND) {
            Failure.check(outcome);
        }
    }

    /** A failure does not undo the restore, and nobody can log in as the user that remains. */
    private void deleteTemporaryUser(ClusterClient admin) {
        boolean interrupted = Thread.interrupted();
        if (!send(admin, change(Action.DELETE_USER).setUser(TEMPORARY_USER)).ok()) {
            globals.warn("The restore may have left its temporary user behind; delete it with: "
                    + SuggestedCommands.of(globals)
                            .address(Step.run("user", "delete", TEMPORARY_USER)));
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void apply(AuthChange.Builder change) {
        Failure.check(send(client, change));
    }

    private static AuthChange.Builder change(Action action) {
        return AuthChange.newBuilder().setAction(action);
    }

    private static Outcome send(ClusterClient to, AuthChange.Builder change) {
        return Store.of(to).attempt(Request.newBuilder().setAuthChange(change));
    }
}
