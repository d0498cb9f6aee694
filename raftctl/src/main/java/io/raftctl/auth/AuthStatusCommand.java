package io.raftctl.auth;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.AuthRead;
import io.raftd.text.Phrases;

import java.util.concurrent.Callable;

/** {@code raftctl auth status} says whether authentication is on. */
final class AuthStatusCommand extends Verb implements Callable<Integer> {

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Show whether authentication is on");
        syntax.examples("raftctl auth status", "raftctl auth status -o json");
    }

    @Override
    public Integer call() {
        AccountList all = AuthClient.read(globals(), AuthRead.newBuilder()).list();
        globals()
                .output()
                .print(
                        "Authentication is " + (all.getEnabled() ? "on" : "off") + ", with "
                                + Phrases.count(all.getUsersCount(), "user"),
                        json -> json.put("enabled", all.getEnabled())
                                .put("authRevision", all.getRevision())
                                .put("users", all.getUsersCount()));
        return 0;
    }
}
