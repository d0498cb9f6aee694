package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.AuthRead;
import io.raftd.text.Phrases;

/** {@code raftctl auth status} says whether authentication is on. */
final class AuthStatusCommand extends Verb {

    AuthStatusCommand() {
        super(Effect.READS_CLUSTER, """
                Show whether authentication is on
                $ raftctl auth status
                $ raftctl auth status -o json
                """);
    }

    @Override
    protected void run() {
        AccountList all = AuthClient.read(globals(), AuthRead.newBuilder()).list();
        print(
                "Authentication is " + (all.getEnabled() ? "on" : "off") + ", with "
                        + Phrases.count(all.getUsersCount(), "user"),
                json -> json.put("enabled", all.getEnabled())
                        .put("authRevision", all.getRevision())
                        .put("users", all.getUsersCount()));
    }
}
