package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Listing;
import io.raftd.protocol.wire.AuthRead;

import java.util.ArrayList;
import java.util.List;

/** {@code raftctl role list} lists the built-in and the stored roles. */
final class RoleListCommand extends Verb {

    RoleListCommand() {
        super(Effect.READS_CLUSTER, """
                List the roles
                $ raftctl role list
                $ raftctl role list -o json
                """);
    }

    @Override
    protected void run() {
        ListedAccounts all = AuthClient.read(globals(), AuthRead.newBuilder());
        List<String> names = new ArrayList<>(ListedAccounts.BUILT_IN);
        all.list().getRolesList().forEach(role -> names.add(role.getName()));
        List<Column<RoleView>> columns = List.of(
                Column.of("NAME", RoleView::name),
                Column.of(
                        "PERMISSIONS",
                        role -> role.builtIn()
                                ? "built-in"
                                : String.valueOf(role.permissions().size())),
                Column.of("USERS", role -> all.holders(role.name()).size()));
        Listing<RoleView> listing = globals()
                .output()
                .listing(new Listing.Shape<>("roles", columns, (json, role) -> {
                    role.json(json);
                    json.strings("users", all.holders(role.name()));
                }));
        listing.add(
                names.stream().distinct().map(name -> RoleView.of(name, all)).toList());
        listing.end();
    }
}
