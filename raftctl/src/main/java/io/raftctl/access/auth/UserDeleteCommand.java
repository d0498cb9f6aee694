package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftd.protocol.wire.AuthChange.Action;

/** {@code raftctl user delete} deletes a user. */
final class UserDeleteCommand extends ChangeVerb {
    private final Value<String> user = syntax.option(
                    "USER", String.class, ListedAccounts::name, "the user's name")
            .required();

    UserDeleteCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Delete a user
                The user's connections and watches are closed. Its keys are not deleted.
                $ raftctl user delete app
                """);
    }

    @Override
    Plan plan(ListedAccounts now) {
        now.checkKeepsRoot(user.get().equals(ListedAccounts.ROOT));
        return now.findUser(user.get()).isEmpty()
                ? Plan.NOTHING
                : Plan.of(
                                "delete the user " + user.get(),
                                "Deleted the user " + user.get(),
                                change(Action.DELETE_USER).setUser(user.get()))
                        .losing("Its clients lose access immediately.");
    }
}
