package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.TypedPasswords;
import io.raftctl.cli.Value;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.AuthChange;
import io.raftd.protocol.wire.AuthChange.Action;
import io.raftd.text.Step;

/** {@code raftctl user add} adds a user without any role. */
final class UserAddCommand extends ChangeVerb {
    private final Value<String> word = syntax.text("USER", "the user's name").required();
    private final NewPassword password = new NewPassword(syntax);

    UserAddCommand() {
        super(Effect.ADJUSTS_CLUSTER, """
                Add a user
                The user cannot access any key until you grant it a role. As in etcdctl, USER may be
                NAME:PASSWORD, but others can then see the password in the process list.
                Prints 'unchanged' if the user exists with this password.
                $ raftctl user add app
                $ raftctl user add app --new-password-file app.txt
                $ raftctl user add web --no-password
                """);
    }

    @Override
    Plan plan(ListedAccounts now) {
        String user = ListedAccounts.name(TypedPasswords.name(word.get()));
        if (password.isChosen() && !user.equals(word.get())) {
            throw Failure.usage("the password is specified twice: after '" + user
                            + ":' and with an option")
                    .withNext("use only one of them");
        }
        AccountList.User existing = now.findUser(user).orElse(null);
        if (existing == null) {
            return Plan.of(
                    "add the user " + user,
                    "Added the user " + user,
                    change(Action.ADD_USER).setUser(user));
        }
        if (hasWantedPassword(existing)) {
            return Plan.NOTHING;
        }
        throw new Failure(ErrorCode.COMPARE_FAILED, "the user '" + user + "' already exists")
                .unchanged()
                .withNext(Step.of("to change its password:").command("user", "passwd", user));
    }

    @Override
    AuthChange complete(AuthChange planned) {
        return planned.toBuilder().setPassword(readPassword(planned.getUser())).build();
    }

    private boolean hasWantedPassword(AccountList.User user) {
        if (password.isNone()) {
            return !user.getHasPassword();
        }
        boolean given = TypedPasswords.password(word.get()) != null
                || !password.needsPrompt(globals().console());
        return given
                && user.getHasPassword()
                && AuthClient.hasPassword(globals(), user.getName(), readPassword(user.getName()));
    }

    private String readPassword(String user) {
        String inline = TypedPasswords.password(word.get());
        return inline == null
                ? password.read(globals().console(), user)
                : NewPassword.checked(inline);
    }
}
