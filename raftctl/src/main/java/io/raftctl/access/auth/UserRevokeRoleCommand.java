package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftd.protocol.wire.AuthChange.Action;

/** {@code raftctl user revoke-role} takes a role from a user. */
final class UserRevokeRoleCommand extends ChangeVerb {
    private final Value<String> user = syntax.option(
                    "USER", String.class, ListedAccounts::name, "the user's name")
            .required();
    private final Value<String> role = syntax.option(
                    "ROLE", String.class, ListedAccounts::name, "the role's name")
            .required();

    UserRevokeRoleCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Revoke a role from a user
                $ raftctl user revoke-role app writer
                """);
    }

    @Override
    Plan plan(ListedAccounts now) {
        now.checkRole(role.get());
        now.checkKeepsRoot(
                user.get().equals(ListedAccounts.ROOT) && role.get().equals(ListedAccounts.ROOT));
        String what = "the role " + role.get() + " from " + user.get();
        return now.user(user.get()).getRolesList().contains(role.get())
                ? Plan.of(
                                "revoke " + what,
                                "Revoked " + what,
                                change(Action.REVOKE_ROLE).setUser(user.get()).setRole(role.get()))
                        .losing("The user's clients lose the role's permissions immediately.")
                : Plan.NOTHING;
    }
}
