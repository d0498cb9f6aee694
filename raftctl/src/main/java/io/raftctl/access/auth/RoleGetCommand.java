package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.AuthRead;

/** {@code raftctl role get} shows what a role allows. */
final class RoleGetCommand extends Verb {
    private final Value<String> role = syntax.option(
                    "ROLE", String.class, ListedAccounts::name, "the role's name")
            .required();

    RoleGetCommand() {
        super(Effect.READS_CLUSTER, """
                Show a role's permissions
                $ raftctl role get app
                """);
    }

    @Override
    protected void run() {
        ListedAccounts found =
                AuthClient.read(globals(), AuthRead.newBuilder().setRole(role.get()));
        print(RoleView.of(role.get(), found));
    }
}
