package io.raftctl.auth;

import io.raftctl.cli.Syntax;
import io.raftd.protocol.wire.AuthChange.Action;

/** {@code raftctl user delete} deletes a user. */
final class UserDeleteCommand extends ChangeVerb {
    private String user = "";

    @Override
    void declare(Syntax syntax) {
        syntax.about("Delete a user", "Its connections and watches end. Its keys stay.");
        syntax.parameter("USER")
                .about("the user's name")
                .takes(String.class, ListedAccounts::name, typed -> user = typed);
        syntax.examples("raftctl user delete app");
    }

    @Override
    Plan plan(ListedAccounts now) {
        now.checkKeepsRoot(user.equals(ListedAccounts.ROOT));
        return now.findUser(user).isEmpty()
                ? Plan.NOTHING
                : Plan.of(
                                "delete the user " + user,
                                "Deleted the user " + user,
                                change(Action.DELETE_USER).setUser(user))
                        .losing("Its clients lose their access at once.");
    }
}
