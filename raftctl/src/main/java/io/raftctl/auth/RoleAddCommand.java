package io.raftctl.auth;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AuthChange.Action;
import io.raftd.text.Phrases;

/** {@code raftctl role add} adds a role without any permission. */
final class RoleAddCommand extends ChangeVerb {
    private String role = "";

    @Override
    void declare(Syntax syntax) {
        syntax.about(
                "Add a role",
                "A role named monitor, reader, writer or admin replaces the built-in one.");
        syntax.parameter("ROLE")
                .about("the role's name")
                .takes(String.class, ListedAccounts::name, typed -> role = typed);
        syntax.examples("raftctl role add app");
    }

    @Override
    Plan plan(ListedAccounts now) {
        if (role.equals(ListedAccounts.ROOT) || now.findStoredRole(role).isPresent()) {
            return Plan.NOTHING;
        }
        if (!now.holders(role).isEmpty()) {
            throw new Failure(
                            ErrorCode.COMPARE_FAILED,
                            "the built-in role '" + role + "' is granted to "
                                    + Phrases.and(now.holders(role)))
                    .unchanged()
                    .withNext("choose another name");
        }
        String what =
                "the role " + role + (now.isBuiltIn(role) ? ", in place of the built-in one" : "");
        return Plan.of("add " + what, "Added " + what, change(Action.ADD_ROLE).setRole(role));
    }
}
