package io.raftd.etcd;

import com.google.protobuf.Message;

import io.raftd.etcd.rpc.RpcCall;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Barrier;
import io.raftd.protocol.wire.HistoryOp;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.security.Caller;
import io.raftd.security.Permissions;
import io.raftd.server.LocalRequests;

import java.util.function.Consumer;

/**
 * A call in progress, which sends native requests with the rights of its caller.
 *
 * @param onError receives the error of a request that fails
 */
record EtcdCall(Backend backend, Caller caller, RpcCall rpc, Consumer<RpcStatus> onError) {
    static final Request BARRIER =
            Request.newBuilder().setBarrier(Barrier.getDefaultInstance()).build();
    private static final Request ENABLE_HISTORY = Request.newBuilder()
            .setHistory(HistoryOp.newBuilder().setEnable(HistoryOp.Enable.getDefaultInstance()))
            .build();

    /** Returns the same call with another receiver of errors. */
    EtcdCall catching(Consumer<RpcStatus> handler) {
        return new EtcdCall(backend, caller, rpc, handler);
    }

    void fail(RpcStatus error) {
        onError.accept(error);
    }

    void reply(Message response) {
        rpc.reply(response);
    }

    ResponseHeader header(long revision) {
        return backend.header(revision);
    }

    /** Returns whether the client prefers an error to waiting at a node without a leader. */
    boolean requiresLeader() {
        return "true".equals(rpc.metadata("hasleader"));
    }

    /** Sends a request about keys or leases, and passes on a successful response. */
    void ask(Request request, Consumer<Response> then) {
        if (authorize(request)) {
            withHistory(() -> send(request, (response, body) -> then.accept(response)));
        }
    }

    /** Works like {@link #ask}, but leaves the cluster's feature level as it is. */
    void inspect(Request request, LocalRequests.Receiver then) {
        if (authorize(request)) {
            send(request, then);
        }
    }

    /**
     * Runs an action once this node keeps a history. A client may watch from any revision that it
     * has seen, so even its first read raises the cluster's feature level to the one that has a
     * history.
     */
    void withHistory(Runnable action) {
        if (backend.keepsHistory()) {
            action.run();
        } else {
            inspect(
                    ENABLE_HISTORY,
                    (enabled, unused) -> send(BARRIER, (applied, empty) -> action.run()));
        }
    }

    private boolean authorize(Request request) {
        boolean allowed = backend.router().authorize(caller, request);
        if (!allowed) {
            fail(EtcdErrors.DENIED);
        }
        return allowed;
    }

    private void send(Request request, LocalRequests.Receiver then) {
        backend.router().send(caller, request, rpc::isOpen, (response, body) -> {
            if (response.getCode() == ErrorCode.OK.number()) {
                then.receive(response, body);
            } else {
                Permissions.auditAnswer(caller, response);
                fail(EtcdErrors.of(response));
            }
        });
    }
}
