package io.raftctl.auth;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.output.Column;
import io.raftctl.output.Listing;
import io.raftd.protocol.wire.AuthRead;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** {@code raftctl role list} lists the built-in and the stored roles. */
final class RoleListCommand extends Verb implements Callable<Integer> {

    @Override
    public void describe(Syntax syntax) {
        syntax.about("List the roles");
        syntax.examples("raftctl role list", "raftctl role list -o json");
    }

    @Override
    public Integer call() {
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
        return 0;
    }
}
