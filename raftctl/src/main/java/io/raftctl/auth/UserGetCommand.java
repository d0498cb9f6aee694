package io.raftctl.auth;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.TextPage;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.AuthRead;
import io.raftd.text.Phrases;

import java.util.List;
import java.util.concurrent.Callable;

/** {@code raftctl user get} shows a user and what its roles allow. */
final class UserGetCommand extends Verb implements Callable<Integer> {
    private String user = "";

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Show a user and its rights", "Every user may look at itself.");
        syntax.parameter("USER")
                .about("the user's name")
                .takes(String.class, ListedAccounts::name, typed -> user = typed);
        syntax.examples("raftctl user get app");
    }

    @Override
    public Integer call() {
        ListedAccounts found = AuthClient.read(globals(), AuthRead.newBuilder().setUser(user));
        AccountList.User stored = found.user(user);
        globals()
                .output()
                .print(new Rights(
                        stored,
                        stored.getRolesList().stream()
                                .map(role -> RoleView.of(role, found))
                                .toList()));
        return 0;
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
