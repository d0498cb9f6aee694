package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Listing;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.AuthRead;

import java.util.List;

/** {@code raftctl user list} lists the users with their roles. */
final class UserListCommand extends Verb {
    private static final List<Column<AccountList.User>> COLUMNS = List.of(
            Column.of("NAME", AccountList.User::getName),
            Column.of("PASSWORD", user -> user.getHasPassword() ? "yes" : "no"),
            Column.of(
                    "ROLES",
                    user -> user.getRolesCount() == 0
                            ? null
                            : String.join(",", user.getRolesList())));

    UserListCommand() {
        super(Effect.READS_CLUSTER, """
                List the users
                $ raftctl user list
                $ raftctl user list -o json
                """);
    }

    @Override
    protected void run() {
        ListedAccounts all = AuthClient.read(globals(), AuthRead.newBuilder());
        Listing<AccountList.User> listing = globals()
                .output()
                .listing(new Listing.Shape<>("users", COLUMNS, UserListCommand::write));
        listing.add(all.list().getUsersList());
        listing.end();
    }

    static void write(Json json, AccountList.User user) {
        json.put("name", user.getName())
                .put("hasPassword", user.getHasPassword())
                .strings("roles", user.getRolesList());
    }
}
