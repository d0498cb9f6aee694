package io.raftctl.auth;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.AuthChange.Action;
import io.raftd.protocol.wire.KeyPermission;
import io.raftd.text.Step;

import java.util.List;

/** {@code raftctl role revoke-permission} takes one permission from a role. */
final class RoleRevokePermissionCommand extends ChangeVerb {
    private final KeyArguments keys = new KeyArguments();
    private String role = "";

    @Override
    void declare(Syntax syntax) {
        syntax.about("Take a permission from a role", "Name the keys just as they were granted.");
        syntax.parameter("ROLE")
                .about("the role's name")
                .takes(String.class, ListedAccounts::name, typed -> role = typed);
        keys.describe(syntax);
        syntax.examples("raftctl role revoke-permission app app/ --prefix");
    }

    @Override
    Plan plan(ListedAccounts now) {
        KeyRange range = keys.range();
        List<KeyPermission> granted = now.storedRole(role).getPermissionsList();
        for (KeyPermission each : granted) {
            if (each.getKeys().equals(Txns.span(range))) {
                String what = RoleView.word(each.getType()) + " on " + KeyArguments.text(range)
                        + " from the role " + role;
                return Plan.of(
                                "revoke " + what,
                                "Revoked " + what,
                                change(Action.REVOKE_PERMISSION).setRole(role).setPermission(each))
                        .losing("Its users lose that right at once.");
            }
        }
        // "unchanged" would claim that the role has no right to these keys.
        for (KeyPermission each : granted) {
            KeyRange other = Txns.range(each.getKeys());
            if (other.contains(range.key()) || range.contains(other.key())) {
                throw new Failure(
                                ErrorCode.NOT_FOUND,
                                "the role '" + role + "' has a permission for "
                                        + KeyArguments.text(other) + ", not for just "
                                        + KeyArguments.text(range))
                        .unchanged()
                        .withNext(Step.run("role", "get", role));
            }
        }
        return Plan.NOTHING;
    }
}
