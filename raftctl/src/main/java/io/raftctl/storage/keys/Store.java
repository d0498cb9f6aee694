package io.raftctl.storage.keys;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.AuthRead;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;

import java.util.function.Function;

/**
 * Sends requests to the cluster's store. {@link #attempt} returns a refusal for the caller to
 * examine, and the other methods throw it as a {@link Failure}.
 */
public final class Store {
    private final Function<Request.Builder, Outcome> send;

    private Store(Function<Request.Builder, Outcome> send) {
        this.send = send;
    }

    public static Store of(ClusterClient client) {
        return new Store(request -> client.call(request.build(), ByteString.EMPTY));
    }

    /**
     * Returns a store for a verb whose {@code --user} is for etcd. If raftd wants a login, even an
     * attempt fails, and says how else to log in.
     */
    public static Store besideEtcd(ClusterClient client) {
        return new Store(of(client).send.andThen(Store::requireLogin));
    }

    private static Outcome requireLogin(Outcome outcome) {
        if (outcome.response().getRejection().getCause() == Rejection.Cause.NO_LOGIN) {
            throw Failure.of(outcome)
                    .withMessage("raftd requires a login")
                    .withNext("set RAFTCTL_USER and RAFTCTL_PASSWORD, or use a context");
        }
        return outcome;
    }

    /** Returns a store that fails instead of sending once the thread is interrupted. */
    public Store interruptible() {
        return new Store(request -> {
            Failure.checkInterrupted();
            return attempt(request);
        });
    }

    public Outcome attempt(Request.Builder request) {
        return send.apply(request);
    }

    public Outcome attempt(Txn.Builder txn) {
        return attempt(Request.newBuilder().setTxn(txn));
    }

    public Outcome attempt(Txn.Range.Builder range) {
        return attempt(Txn.newBuilder().addThen(Txn.Op.newBuilder().setRange(range)));
    }

    public Outcome attempt(LeaseOp.Builder lease) {
        return attempt(Request.newBuilder().setLease(lease));
    }

    public Response call(Request.Builder request) {
        return response(attempt(request));
    }

    /** Reads one page of keys, which is the transaction's only result. */
    public TxnResult read(Txn.Range.Builder range) {
        return response(attempt(range)).getTxn();
    }

    /** Reads one page of leases. */
    public LeaseList leases(LeaseOp.Read.Builder read) {
        return response(attempt(LeaseOp.newBuilder().setRead(read))).getLeases();
    }

    public AccountList accounts() {
        return call(Request.newBuilder().setAuthRead(AuthRead.getDefaultInstance()))
                .getAccounts();
    }

    private static Response response(Outcome outcome) {
        return Failure.check(outcome).response();
    }
}
