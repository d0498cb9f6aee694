package io.raftctl.cluster;

import io.raftctl.cli.Failure;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.AuthRead;
import io.raftd.protocol.wire.Request;

/** Finds out whether a cluster protects its keys. */
public final class Protection {
    private Protection() {}

    /**
     * Returns whether the cluster has authentication on, or at least limits this caller. The store
     * must be a plain one, so that an old release can be recognized.
     */
    public static boolean isOn(Store store) {
        Outcome outcome =
                store.attempt(Request.newBuilder().setAuthRead(AuthRead.getDefaultInstance()));
        return switch (outcome.code()) {
            case DENIED -> true;
            // A release without users does not know the request.
            case INVALID -> false;
            default -> Failure.check(outcome).response().getAccounts().getEnabled();
        };
    }
}
