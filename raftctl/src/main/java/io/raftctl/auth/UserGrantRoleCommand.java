package io.raftctl.auth;

import io.raftctl.cli.Syntax;
import io.raftd.protocol.wire.AuthChange.Action;

/** {@code raftctl user grant-role} gives a user a role. */
final class UserGrantRoleCommand extends ChangeVerb {
    private String user = "";
    private String role = "";

    @Override
    void declare(Syntax syntax) {
        syntax.about("Give a user a role");
        syntax.parameter("USER")
                .about("the user's name")
                .takes(String.class, ListedAccounts::name, typed -> user = typed);
        syntax.parameter("ROLE")
                .about("the role's name")
                .takes(String.class, ListedAccounts::name, typed -> role = typed);
        syntax.examples("raftctl user grant-role app writer");
    }

    @Override
    Plan plan(ListedAccounts now) {
        now.checkRole(role);
        String what = user + " the role " + role;
        return now.user(user).getRolesList().contains(role)
                ? Plan.NOTHING
                : Plan.of(
                        "grant " + what,
                        "Granted " + what,
                        change(Action.GRANT_ROLE).setUser(user).setRole(role));
    }
}
