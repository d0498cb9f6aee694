package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftd.protocol.wire.AuthChange.Action;

/** {@code raftctl user grant-role} gives a user a role. */
final class UserGrantRoleCommand extends ChangeVerb {
    private final Value<String> user = syntax.option(
                    "USER", String.class, ListedAccounts::name, "the user's name")
            .required();
    private final Value<String> role = syntax.option(
                    "ROLE", String.class, ListedAccounts::name, "the role's name")
            .required();

    UserGrantRoleCommand() {
        super(Effect.ADJUSTS_CLUSTER, """
                Give a user a role
                $ raftctl user grant-role app writer
                """);
    }

    @Override
    Plan plan(ListedAccounts now) {
        now.checkRole(role.get());
        String what = user.get() + " the role " + role.get();
        return now.user(user.get()).getRolesList().contains(role.get())
                ? Plan.NOTHING
                : Plan.of(
                        "grant " + what,
                        "Granted " + what,
                        change(Action.GRANT_ROLE).setUser(user.get()).setRole(role.get()));
    }
}
