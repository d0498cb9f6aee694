package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.TypedKey;
import io.raftctl.cli.Value;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.AuthChange.Action;
import io.raftd.protocol.wire.KeyPermission;
import io.raftd.text.InvalidInputException;
import io.raftd.text.Step;

import java.util.Locale;

/** {@code raftctl role grant-permission} lets a role read or write some keys. */
final class RoleGrantPermissionCommand extends ChangeVerb {
    private final Value<String> role = syntax.option(
                    "ROLE", String.class, ListedAccounts::name, "the role's name")
            .required();
    private final Value<KeyPermission.Type> type = syntax.option(
                    "ACCESS",
                    KeyPermission.Type.class,
                    RoleGrantPermissionCommand::access,
                    "read, write or readwrite")
            .required();
    private final KeyArguments keys = new KeyArguments(syntax);

    RoleGrantPermissionCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Let a role read or write keys
                The new permission replaces any that the role has for the same key range. Locks
                are stored under /raftctl/locks/, and the jobs of 'raftctl once' under
                /raftctl/once/.
                $ raftctl role grant-permission app readwrite app/ --prefix
                $ raftctl role grant-permission app read a n
                """);
    }

    @Override
    Plan plan(ListedAccounts now) {
        KeyRange range = keys.range();
        KeyPermission wanted = KeyPermission.newBuilder()
                .setType(type.get())
                .setKeys(Txns.span(range))
                .build();
        KeyPermission.Type old = now.storedRole(role.get()).getPermissionsList().stream()
                .filter(each -> each.getKeys().equals(wanted.getKeys()))
                .map(KeyPermission::getType)
                .findAny()
                .orElse(null);
        if (old == type.get()) {
            return Plan.NOTHING;
        }
        String what = "the role " + role.get() + " " + RoleView.word(type.get()) + " on "
                + KeyArguments.text(range);
        return Plan.of(
                        "grant " + what,
                        "Granted " + what,
                        change(Action.GRANT_PERMISSION).setRole(role.get()).setPermission(wanted))
                .losing(
                        old == null || type.get() == KeyPermission.Type.READWRITE
                                ? null
                                : "That replaces " + RoleView.word(old) + ".");
    }

    @Override
    void advise() {
        String prefix = keys.intendedPrefix();
        if (prefix != null) {
            globals()
                    .hint(Step.note("This permission covers only one key. To grant by prefix:")
                            .command(
                                    "role",
                                    "grant-permission",
                                    role.get(),
                                    RoleView.word(type.get()),
                                    "--prefix",
                                    TypedKey.argument(prefix)));
        }
    }

    private static KeyPermission.Type access(String typed) {
        return switch (typed.toLowerCase(Locale.ROOT)) {
            case "read" -> KeyPermission.Type.READ;
            case "write" -> KeyPermission.Type.WRITE;
            case "readwrite", "read-write", "rw" -> KeyPermission.Type.READWRITE;
            default ->
                throw new InvalidInputException(
                        "'" + typed + "' is not a valid access type", "read, write or readwrite");
        };
    }
}
