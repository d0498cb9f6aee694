package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftd.protocol.wire.AuthChange.Action;

/** {@code raftctl auth disable} turns authentication off. */
final class AuthDisableCommand extends ChangeVerb {

    AuthDisableCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Stop asking for passwords
                The users and roles stay, and certificates keep their roles. A node with TLS that
                other machines can reach then refuses clients without a certificate, unless it has
                --insecure.
                $ raftctl auth disable --user root
                """);
    }

    @Override
    Plan plan(ListedAccounts now) {
        return now.list().getEnabled()
                ? Plan.of(
                                "turn authentication off",
                                "Authentication is off",
                                change(Action.DISABLE))
                        .losing("Clients without a certificate are then refused, but have full"
                                + " access on loopback or with --insecure.")
                : Plan.NOTHING;
    }
}
