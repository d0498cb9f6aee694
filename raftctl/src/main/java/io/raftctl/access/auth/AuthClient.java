package io.raftctl.access.auth;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.storage.keys.Store;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AuthChange;
import io.raftd.protocol.wire.AuthRead;
import io.raftd.protocol.wire.Request;

/** Reads and changes the users and roles of a cluster. Its methods throw a {@link Failure}. */
final class AuthClient implements AutoCloseable {

    private final ClusterClient client;

    AuthClient(Globals globals) {
        client = globals.clients().create();
    }

    /** Reads once, over a connection of its own. */
    static ListedAccounts read(Globals globals, AuthRead.Builder subject) {
        try (AuthClient client = new AuthClient(globals)) {
            return client.read(subject);
        }
    }

    ListedAccounts read(AuthRead.Builder subject) {
        Outcome outcome = Store.of(client).attempt(Request.newBuilder().setAuthRead(subject));
        // The caller reports what is missing, by its name.
        if (outcome.code() != ErrorCode.NOT_FOUND) {
            Failure.check(outcome);
        }
        return new ListedAccounts(outcome.response().getAccounts());
    }

    /** Returns whether the cluster confirms that an existing user has this password. */
    static boolean hasPassword(Globals globals, String user, String password) {
        AuthChange.Builder question = ChangeVerb.change(AuthChange.Action.ADD_USER)
                .setUser(user)
                .setPassword(password)
                .setOnlyCompare(true);
        try (AuthClient auth = new AuthClient(globals)) {
            Outcome outcome =
                    Store.of(auth.client).attempt(Request.newBuilder().setAuthChange(question));
            return outcome.code() != ErrorCode.COMPARE_FAILED
                    && Failure.check(outcome).response().getWritten().getExisted();
        }
    }

    /** Returns whether there was anything to change. */
    boolean change(AuthChange change) {
        return !Store.of(client)
                .call(Request.newBuilder().setAuthChange(change))
                .getWritten()
                .getExisted();
    }

    @Override
    public void close() {
        client.close();
    }
}
