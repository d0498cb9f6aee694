package io.raftctl.auth;

import io.raftctl.cli.Syntax;
import io.raftd.protocol.wire.AuthChange.Action;

/** {@code raftctl user revoke-role} takes a role from a user. */
final class UserRevokeRoleCommand extends ChangeVerb {
    private String user = "";
    private String role = "";

    @Override
    void declare(Syntax syntax) {
        syntax.about("Take a role from a user");
        syntax.parameter("USER")
                .about("the user's name")
                .takes(String.class, ListedAccounts::name, typed -> user = typed);
        syntax.parameter("ROLE")
                .about("the role's name")
                .takes(String.class, ListedAccounts::name, typed -> role = typed);
        syntax.examples("raftctl user revoke-role app writer");
    }

    @Override
    Plan plan(ListedAccounts now) {
        now.checkRole(role);
        now.checkKeepsRoot(user.equals(ListedAccounts.ROOT) && role.equals(ListedAccounts.ROOT));
        String what = "the role " + role + " from " + user;
        return now.user(user).getRolesList().contains(role)
                ? Plan.of(
                                "revoke " + what,
                                "Revoked " + what,
                                change(Action.REVOKE_ROLE).setUser(user).setRole(role))
                        .losing("Its clients lose those rights at once.")
                : Plan.NOTHING;
    }
}
