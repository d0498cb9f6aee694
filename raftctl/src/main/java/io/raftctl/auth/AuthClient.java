package io.raftctl.auth;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.Store;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AuthChange;
import io.raftd.protocol.wire.AuthRead;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.List;
import java.util.stream.Stream;

/** Reads and changes the users and roles of a cluster. Its methods throw a {@link Failure}. */
final class AuthClient implements AutoCloseable {
    private static final int FEATURE_LEVEL = 4;

    private final ClusterClient client;

    AuthClient(Globals globals) {
        client = globals.clients().create();
    }

    /** Reads once, over a connection of its own. */
    static Accounts read(Globals globals, AuthRead.Builder subject) {
        try (AuthClient client = new AuthClient(globals)) {
            return client.read(subject);
        }
    }

    Accounts read(AuthRead.Builder subject) {
        Outcome outcome = call(Request.newBuilder().setAuthRead(subject));
        // The caller reports what is missing, by its name.
        if (outcome.code() != ErrorCode.NOT_FOUND) {
            Failure.check(outcome);
        }
        return new Accounts(outcome.response().getAccounts());
    }

    /** Returns whether there was anything to change. */
    boolean change(AuthChange change) {
        Outcome outcome = Failure.check(call(Request.newBuilder().setAuthChange(change)));
        return !outcome.response().getWritten().getExisted();
    }

    private Outcome call(Request.Builder request) {
        Outcome outcome = Store.plain(client).attempt(request);
        if ((outcome.code() == ErrorCode.INVALID || outcome.code() == ErrorCode.REFUSED)
                && !outcome.response().hasRejection()) {
            checkUpgraded();
        }
        return outcome;
    }

    /** A node names the members that hold the cluster back, unless its own release does. */
    private static Stream<String> tooOld(Status status) {
        if (status.getMaxFeatureLevel() >= FEATURE_LEVEL) {
            return Stream.empty();
        }
        return status.getHeldBackByCount() == 0
                ? Stream.of(status.getNode())
                : status.getHeldBackByList().stream().map(Status.Laggard::getNode);
    }

    private void checkUpgraded() {
        Request query =
                Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();
        List<String> old = client.askAll(query).stream()
                .filter(reply -> reply.outcome().ok())
                .map(reply -> reply.outcome().response().getStatus())
                .flatMap(AuthClient::tooOld)
                .distinct()
                .sorted()
                .toList();
        if (!old.isEmpty()) {
            throw new Failure(ErrorCode.REFUSED, "users and roles need a newer raftd on every node")
                    .withNext(Step.of("upgrade raftd on " + Phrases.and(old) + ", then:")
                            .command("feature-level", "raise"));
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
