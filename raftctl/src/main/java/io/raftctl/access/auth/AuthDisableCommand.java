package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftd.protocol.wire.AuthChange.Action;

/** {@code raftctl auth disable} turns authentication off. */
final class AuthDisableCommand extends ChangeVerb {

    AuthDisableCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Stop asking for passwords
                Users and roles are kept, and certificates still grant their roles. A node that uses
                TLS and is reachable from other machines will refuse clients without a certificate,
                unless the node runs with --insecure.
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
                        .losing("Clients without a certificate will have full access on nodes that"
                                + " listen only on loopback or run with --insecure. All other"
                                + " nodes will refuse those clients.")
                : Plan.NOTHING;
    }
}
