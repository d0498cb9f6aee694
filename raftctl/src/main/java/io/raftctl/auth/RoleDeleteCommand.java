package io.raftctl.auth;

import io.raftctl.cli.Syntax;
import io.raftd.protocol.wire.AuthChange.Action;
import io.raftd.text.Phrases;

/** {@code raftctl role delete} deletes a stored role. */
final class RoleDeleteCommand extends ChangeVerb {
    private String role = "";

    @Override
    void declare(Syntax syntax) {
        syntax.about("Delete a role, and take it from its users");
        syntax.parameter("ROLE")
                .about("the role's name")
                .takes(String.class, ListedAccounts::name, typed -> role = typed);
        syntax.examples("raftctl role delete app");
    }

    @Override
    Plan plan(ListedAccounts now) {
        if (!now.isBuiltIn(role) && now.findStoredRole(role).isEmpty()) {
            return Plan.NOTHING;
        }
        String what = "the role " + now.storedRole(role).getName();
        now.checkKeepsRoot(role.equals(ListedAccounts.ROOT));
        return Plan.of(
                        "delete " + what,
                        "Deleted " + what,
                        change(Action.DELETE_ROLE).setRole(role))
                .losing("It is granted to " + Phrases.count(now.holders(role).size(), "user")
                        + ".");
    }
}
