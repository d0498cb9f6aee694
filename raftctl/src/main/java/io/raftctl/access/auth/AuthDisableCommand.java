package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftd.protocol.wire.AuthChange.Action;

/** {@code raftctl auth disable} turns authentication off. */
final class AuthDisableCommand extends ChangeVerb {

    AuthDisableCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Stop asking for passwords
                The users and roles stay, and certificates keep their roles. If a node uses TLS and
                other machines can reach it, it will refuse clients that have no certificate, unless
                it runs with --insecure.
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
                        .losing("Clients without a certificate will be refused, unless a node"
                                + " listens only on loopback or has --insecure. Such a"
                                + " node gives them full access.")
                : Plan.NOTHING;
    }
}
