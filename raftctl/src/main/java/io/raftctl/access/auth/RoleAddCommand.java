package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Value;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AuthChange.Action;
import io.raftd.text.Phrases;

/** {@code raftctl role add} adds a role without any permission. */
final class RoleAddCommand extends ChangeVerb {
    private final Value<String> role = syntax.option(
                    "ROLE", String.class, ListedAccounts::name, "the role's name")
            .required();

    RoleAddCommand() {
        super(Effect.ADJUSTS_CLUSTER, """
                Add a role
                A role named monitor, reader, writer or admin replaces the built-in one.
                $ raftctl role add app
                """);
    }

    @Override
    Plan plan(ListedAccounts now) {
        if (role.get().equals(ListedAccounts.ROOT)
                || now.findStoredRole(role.get()).isPresent()) {
            return Plan.NOTHING;
        }
        if (!now.holders(role.get()).isEmpty()) {
            throw new Failure(
                            ErrorCode.COMPARE_FAILED,
                            "the built-in role '" + role.get()
                                    + "' cannot be replaced, because it is granted to "
                                    + Phrases.and(now.holders(role.get())))
                    .unchanged()
                    .withNext("choose another name");
        }
        String what = "the role " + role.get()
                + (now.isBuiltIn(role.get()) ? ", in place of the built-in one" : "");
        return Plan.of("add " + what, "Added " + what, change(Action.ADD_ROLE).setRole(role.get()));
    }
}
