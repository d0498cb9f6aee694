package io.raftctl.cluster;

import io.raftctl.cli.Failure;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.AuthRead;
import io.raftd.protocol.wire.Request;

import java.util.function.Function;

/** Finds out whether a cluster protects its keys. */
public final class Protection {
    private Protection() {}

    /** Returns whether the cluster has authentication on, or at least limits this caller. */
    public static boolean isOn(Function<Request.Builder, Outcome> cluster) {
        Outcome outcome =
                cluster.apply(Request.newBuilder().setAuthRead(AuthRead.getDefaultInstance()));
        return switch (outcome.code()) {
            case DENIED -> true;
            // A release without users does not know the request.
            case INVALID -> false;
            default -> Failure.check(outcome).response().getAccounts().getEnabled();
        };
    }
}
