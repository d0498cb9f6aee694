package io.raftctl.auth;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.AuthRead;

import java.util.concurrent.Callable;

/** {@code raftctl role get} shows what a role allows. */
final class RoleGetCommand extends Verb implements Callable<Integer> {
    private String role = "";

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Show a role's permissions");
        syntax.parameter("ROLE")
                .about("the role's name")
                .takes(String.class, ListedAccounts::name, typed -> role = typed);
        syntax.examples("raftctl role get app");
    }

    @Override
    public Integer call() {
        ListedAccounts found = AuthClient.read(globals(), AuthRead.newBuilder().setRole(role));
        globals().output().print(RoleView.of(role, found));
        return 0;
    }
}
