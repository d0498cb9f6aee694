package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.AuthChange;
import io.raftd.protocol.wire.AuthChange.Action;
import io.raftd.text.Step;
import io.raftd.tls.TlsFiles;

import java.util.ArrayList;
import java.util.List;

/** {@code raftctl auth enable} turns authentication on. */
final class AuthEnableCommand extends ChangeVerb {

    AuthEnableCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Require a password or a certificate from every client
                The user root must exist. It is granted the role root if necessary.
                $ raftctl auth enable
                $ raftctl auth enable --yes
                """);
    }

    @Override
    Plan plan(ListedAccounts now) {
        if (now.list().getEnabled()) {
            return Plan.NOTHING;
        }
        AccountList.User root = now.findUser(ListedAccounts.ROOT)
                .orElseThrow(() -> new Failure(
                                ErrorCode.REFUSED, "authentication requires the user root to exist")
                        .unchanged()
                        .withNext(Step.run("user", "add", ListedAccounts.ROOT)));
        if (!root.getHasPassword()) {
            checkCertificate(globals());
        }
        List<AuthChange> changes = new ArrayList<>();
        if (!root.getRolesList().contains(ListedAccounts.ROOT)) {
            changes.add(change(Action.GRANT_ROLE)
                    .setUser(ListedAccounts.ROOT)
                    .setRole(ListedAccounts.ROOT)
                    .build());
        }
        changes.add(change(Action.ENABLE).build());
        return new Plan(
                "turn authentication on",
                "Authentication is on",
                "Clients without a password or a certificate lose access immediately.",
                changes);
    }

    /** Refuses to leave root without a password, unless a certificate remains as a way in. */
    static void checkCertificate(Globals globals) {
        TlsFiles tls = globals.connection().tls().files();
        if (tls == null || tls.certificate() == null) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "you would be locked out, because root has no password"
                                    + " and you have no certificate")
                    .unchanged()
                    .withNext(Step.run("user", "passwd", ListedAccounts.ROOT));
        }
    }
}
