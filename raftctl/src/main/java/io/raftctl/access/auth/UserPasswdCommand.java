package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Value;
import io.raftd.protocol.wire.AuthChange;
import io.raftd.protocol.wire.AuthChange.Action;

/** {@code raftctl user passwd} replaces or removes a user's password. */
final class UserPasswdCommand extends ChangeVerb {
    private final Value<String> user = syntax.option(
                    "USER", String.class, ListedAccounts::name, "the user's name")
            .required();
    private final NewPassword password = new NewPassword(syntax);

    UserPasswdCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Change a user's password
                Only an admin may do this. Clients that logged in with the old password lose access.
                $ raftctl user passwd app
                $ raftctl user passwd app --new-password-file app.txt
                """);
    }

    @Override
    Plan plan(ListedAccounts now) {
        if (user.get().contains(":") && now.findUser(user.get()).isEmpty()) {
            throw Failure.usage("no such user; this command does not accept NAME:PASSWORD")
                    .withNext("pass only the name");
        }
        boolean has = now.user(user.get()).getHasPassword();
        AuthChange.Builder change = change(Action.SET_PASSWORD).setUser(user.get());
        String what = "the password of " + user.get();
        if (!password.isNone()) {
            return Plan.of("change " + what, "Changed " + what, change);
        }
        if (user.get().equals(ListedAccounts.ROOT) && now.list().getEnabled()) {
            AuthEnableCommand.checkCertificate(globals());
        }
        return has
                ? Plan.of("remove " + what, "Removed " + what, change)
                        .losing("The user will need a certificate to log in.")
                : Plan.NOTHING;
    }

    @Override
    AuthChange complete(AuthChange planned) {
        return planned.toBuilder()
                .setPassword(password.read(globals().console(), user.get()))
                .build();
    }
}
