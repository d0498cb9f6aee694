package io.raftctl.auth;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.output.Column;
import io.raftctl.output.Json;
import io.raftctl.output.Listing;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.AuthRead;

import java.util.List;
import java.util.concurrent.Callable;

/** {@code raftctl user list} lists the users with their roles. */
final class UserListCommand extends Verb implements Callable<Integer> {
    private static final List<Column<AccountList.User>> COLUMNS = List.of(
            Column.of("NAME", AccountList.User::getName),
            Column.of("PASSWORD", user -> user.getHasPassword() ? "yes" : "no"),
            Column.of(
                    "ROLES",
                    user -> user.getRolesCount() == 0
                            ? null
                            : String.join(",", user.getRolesList())));

    @Override
    public void describe(Syntax syntax) {
        syntax.about("List the users");
        syntax.examples("raftctl user list", "raftctl user list -o json");
    }

    @Override
    public Integer call() {
        ListedAccounts all = AuthClient.read(globals(), AuthRead.newBuilder());
        Listing<AccountList.User> listing = globals()
                .output()
                .listing(new Listing.Shape<>("users", COLUMNS, UserListCommand::write));
        listing.add(all.list().getUsersList());
        listing.end();
        return 0;
    }

    static void write(Json json, AccountList.User user) {
        json.put("name", user.getName())
                .put("hasPassword", user.getHasPassword())
                .strings("roles", user.getRolesList());
    }
}
