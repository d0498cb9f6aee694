package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftd.protocol.wire.AuthChange.Action;
import io.raftd.text.Phrases;

/** {@code raftctl role delete} deletes a stored role. */
final class RoleDeleteCommand extends ChangeVerb {
    private final Value<String> role = syntax.option(
                    "ROLE", String.class, ListedAccounts::name, "the role's name")
            .required();

    RoleDeleteCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Delete a role, and revoke it from its users
                $ raftctl role delete app
                """);
    }

    @Override
    Plan plan(ListedAccounts now) {
        if (!now.isBuiltIn(role.get()) && now.findStoredRole(role.get()).isEmpty()) {
            return Plan.NOTHING;
        }
        String what = "the role " + now.storedRole(role.get()).getName();
        now.checkKeepsRoot(role.get().equals(ListedAccounts.ROOT));
        return Plan.of(
                        "delete " + what,
                        "Deleted " + what,
                        change(Action.DELETE_ROLE).setRole(role.get()))
                .losing("The role is granted to "
                        + Phrases.count(now.holders(role.get()).size(), "user") + ".");
    }
}
