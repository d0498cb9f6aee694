package io.raftctl.etcd;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftctl.cluster.Protection;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.AuthRead;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;

/** The requests to raftd that an import and an export have in common. */
record RaftdCalls(ClusterClient client) {
    /** Fails only if raftd wants a login, because its advice, {@code --user}, is for etcd here. */
    Outcome attempt(Request.Builder request) {
        Outcome outcome = client.call(request.build(), ByteString.EMPTY);
        if (outcome.response().getRejection().getCause() == Rejection.Cause.NO_LOGIN) {
            throw Failure.of(outcome)
                    .withMessage("raftd requires a login")
                    .withNext("set RAFTCTL_USER and RAFTCTL_PASSWORD, or use a context");
        }
        return outcome;
    }

    Response call(Request.Builder request) {
        return Failure.check(attempt(request)).response();
    }

    TxnResult read(Txn.Range.Builder read) {
        Txn.Builder txn = Txn.newBuilder().addThen(Txn.Op.newBuilder().setRange(read));
        return call(Request.newBuilder().setTxn(txn)).getTxn();
    }

    AccountList accounts() {
        return call(Request.newBuilder().setAuthRead(AuthRead.getDefaultInstance()))
                .getAccounts();
    }

    boolean isProtected() {
        return Protection.isOn(this::attempt);
    }
}
