package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.AuthRead;
import io.raftd.text.Phrases;

import java.util.List;

/** {@code raftctl user get} shows a user and what its roles allow. */
final class UserGetCommand extends Verb {
    private final Value<String> user = syntax.option(
                    "USER", String.class, ListedAccounts::name, "the user's name")
            .required();

    UserGetCommand() {
        super(Effect.READS_CLUSTER, """
                Show a user and its permissions
                Every user may view their own account.
                $ raftctl user get app
                """);
    }

    @Override
    protected void run() {
        ListedAccounts found =
                AuthClient.read(globals(), AuthRead.newBuilder().setUser(user.get()));
        AccountList.User stored = found.user(user.get());
        print(new Rights(
                stored,
                stored.getRolesList().stream()
                        .map(role -> RoleView.of(role, found))
                        .toList()));
    }

    private record Rights(AccountList.User user, List<RoleView> roles) implements Document {
        @Override
        public void text(TextPage page) {
            page.heading(user.getName() + " has " + (user.getHasPassword() ? "a" : "no")
                    + " password and " + Phrases.count(roles.size(), "role"));
            if (!roles.isEmpty()) {
                RoleView.table(page, roles);
            }
        }

        @Override
        public void json(Json json) {
            UserListCommand.write(json, user);
            json.array("rights", roles, (entry, role) -> role.json(entry));
        }
    }
}
