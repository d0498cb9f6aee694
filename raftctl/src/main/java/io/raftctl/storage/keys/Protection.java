package io.raftctl.storage.keys;

import io.raftctl.cli.Failure;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AuthRead;
import io.raftd.protocol.wire.Request;

/** Finds out whether a cluster protects its keys. */
public final class Protection {
    private Protection() {}

    /** Returns whether the cluster has authentication on, or at least limits this caller. */
    public static boolean isOn(Store store) {
        Outcome outcome =
                store.attempt(Request.newBuilder().setAuthRead(AuthRead.getDefaultInstance()));
        return outcome.code() == ErrorCode.DENIED
                || Failure.check(outcome).response().getAccounts().getEnabled();
    }
}
