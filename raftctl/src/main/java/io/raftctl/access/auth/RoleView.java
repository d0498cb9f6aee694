package io.raftctl.access.auth;

import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.KeyPermission;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A role as the verbs show it. A built-in role has no permissions that could be listed. */
record RoleView(String name, boolean builtIn, List<KeyPermission> permissions) implements Document {
    private static final List<Column<Row>> COLUMNS = List.of(
            Column.of("ROLE", Row::role),
            Column.of("ACCESS", Row::access),
            Column.of("TO", Row::keys));

    private record Row(
            String role, @Nullable String access, @Nullable String keys) {}

    static RoleView of(String name, ListedAccounts accounts) {
        return accounts.isBuiltIn(name)
                ? new RoleView(name, true, List.of())
                : new RoleView(name, false, accounts.storedRole(name).getPermissionsList());
    }

    static String word(KeyPermission.Type type) {
        return type.name().toLowerCase(Locale.ROOT);
    }

    /** Adds a table with one row for each permission of the roles. */
    static void table(TextPage page, List<RoleView> roles) {
        page.table(COLUMNS, roles.stream().flatMap(role -> role.rows().stream()).toList());
    }

    private List<Row> rows() {
        if (builtIn) {
            return List.of(
                    switch (name) {
                        case "monitor" -> new Row(name, "read", "the status, but no keys");
                        case "reader" -> new Row(name, "read", "all keys");
                        case "writer" -> new Row(name, "readwrite", "all keys");
                        default ->
                            new Row(name, "readwrite", "all keys, the users and the cluster");
                    });
        }
        return permissions.isEmpty()
                ? List.of(new Row(name, null, null))
                : permissions.stream()
                        .map(each -> new Row(
                                name,
                                word(each.getType()),
                                KeyArguments.text(Txns.range(each.getKeys()))))
                        .toList();
    }

    @Override
    public void text(TextPage page) {
        table(page, List.of(this));
    }

    @Override
    public void json(Json json) {
        json.put("name", name)
                .put("builtIn", builtIn)
                .array("permissions", permissions, (entry, each) -> {
                    KeyRange keys = Txns.range(each.getKeys());
                    entry.put("type", word(each.getType()))
                            .bytes("key", keys.key())
                            .bytes("rangeEnd", keys.end());
                });
    }
}
