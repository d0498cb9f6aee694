package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Value;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.AuthChange.Action;
import io.raftd.protocol.wire.KeyPermission;
import io.raftd.text.Step;

import java.util.List;

/** {@code raftctl role revoke-permission} takes one permission from a role. */
final class RoleRevokePermissionCommand extends ChangeVerb {
    private final Value<String> role = syntax.option(
                    "ROLE", String.class, ListedAccounts::name, "the role's name")
            .required();
    private final KeyArguments keys = new KeyArguments(syntax);

    RoleRevokePermissionCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Revoke a permission from a role
                Specify the keys exactly as they were granted.
                $ raftctl role revoke-permission app app/ --prefix
                """);
    }

    @Override
    Plan plan(ListedAccounts now) {
        KeyRange range = keys.range();
        List<KeyPermission> granted = now.storedRole(role.get()).getPermissionsList();
        for (KeyPermission each : granted) {
            if (each.getKeys().equals(Txns.span(range))) {
                String what = RoleView.word(each.getType()) + " on " + KeyArguments.text(range)
                        + " from the role " + role.get();
                return Plan.of(
                                "revoke " + what,
                                "Revoked " + what,
                                change(Action.REVOKE_PERMISSION)
                                        .setRole(role.get())
                                        .setPermission(each))
                        .losing("Users with this role lose the permission immediately.");
            }
        }
        // "unchanged" would claim that the role has no right to these keys.
        for (KeyPermission each : granted) {
            KeyRange other = Txns.range(each.getKeys());
            if (other.contains(range.key()) || range.contains(other.key())) {
                throw new Failure(
                                ErrorCode.NOT_FOUND,
                                "the role '" + role.get() + "' has a permission for "
                                        + KeyArguments.text(other)
                                        + ", but none that exactly matches "
                                        + KeyArguments.text(range))
                        .unchanged()
                        .withNext(Step.run("role", "get", role.get()));
            }
        }
        return Plan.NOTHING;
    }
}
