package io.raftctl.auth;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftd.protocol.wire.AuthChange;
import io.raftd.protocol.wire.AuthChange.Action;

/** {@code raftctl user passwd} replaces or removes a user's password. */
final class UserPasswdCommand extends ChangeVerb {
    private final NewPassword password = new NewPassword();
    private String user = "";

    @Override
    void declare(Syntax syntax) {
        syntax.about(
                "Change a user's password",
                "Only an admin may. Clients that have logged in with the old password lose"
                        + " their access.");
        syntax.parameter("USER")
                .about("the user's name")
                .takes(String.class, ListedAccounts::name, typed -> user = typed);
        password.describe(syntax);
        syntax.examples(
                "raftctl user passwd app", "raftctl user passwd app --new-password-file app.txt");
    }

    @Override
    Plan plan(ListedAccounts now) {
        if (user.contains(":") && now.findUser(user).isEmpty()) {
            throw Failure.usage("no user has that name, and USER takes no password")
                    .withNext("give only the name");
        }
        boolean has = now.user(user).getHasPassword();
        AuthChange.Builder change = change(Action.SET_PASSWORD).setUser(user);
        String what = "the password of " + user;
        if (!password.isNone()) {
            return Plan.of("change " + what, "Changed " + what, change);
        }
        if (user.equals(ListedAccounts.ROOT) && now.list().getEnabled()) {
            AuthEnableCommand.checkCertificate(globals());
        }
        return has
                ? Plan.of("remove " + what, "Removed " + what, change)
                        .losing("It then needs a certificate to log in.")
                : Plan.NOTHING;
    }

    @Override
    AuthChange complete(AuthChange planned) {
        return planned.toBuilder()
                .setPassword(password.read(globals().console(), user))
                .build();
    }
}
