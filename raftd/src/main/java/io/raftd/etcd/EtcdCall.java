package io.raftd.etcd;

import com.google.protobuf.Message;

import io.raftd.capacity.clients.Pool;
import io.raftd.capacity.work.Scheduler;
import io.raftd.etcd.rpc.RpcCall;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.EmptyResponse;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Barrier;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.security.Caller;
import io.raftd.security.Permissions;
import io.raftd.server.LocalRequests;
import io.raftd.watch.WatchFeed;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A call of etcd's API that this node is serving. To serve the call, a service uses this record to
 * send requests in raftd's own protocol. Those requests run with the access rights of the caller.
 *
 * @param caller as it was when the call began. Each request is checked with its newest rights.
 * @param connection the call's connection, whose writes take turns with those of others
 * @param watchMemory pays for the watches of the call's connection
 * @param onError receives the error of a request that fails
 */
record EtcdCall(
        Backend backend,
        Caller caller,
        LocalRequests.Client connection,
        Pool.Account watchMemory,
        RpcCall rpc,
        Consumer<RpcStatus> onError) {
    private static final long HISTORY_RETRY_MS = 20;
    private static final Request BARRIER =
            Request.newBuilder().setBarrier(Barrier.getDefaultInstance()).build();

    /** Returns a copy of this call that passes its errors to {@code handler}. */
    EtcdCall catching(Consumer<RpcStatus> handler) {
        return new EtcdCall(backend, caller, connection, watchMemory, rpc, handler);
    }

    void fail(RpcStatus error) {
        onError.accept(error);
    }

    void reply(Message response) {
        rpc.reply(response);
    }

    void replyEmpty() {
        reply(EmptyResponse.newBuilder().setHeader(backend.header()).build());
    }

    /**
     * Returns a feed for watches that send to this call. It must be resumed when there is space.
     */
    WatchFeed watchFeed() {
        return backend.watches().feed(rpc::submit, () -> rpc.hasSpace(Scheduler.SLICE));
    }

    ResponseHeader header(long revision) {
        return backend.header(revision);
    }

    /**
     * Returns true if the client prefers an immediate error to waiting while this node has no
     * leader.
     */
    boolean requiresLeader() {
        return "true".equals(rpc.metadata("hasleader"));
    }

    /** Sends a request. Passes a successful response to {@code then}. */
    void ask(Request request, Consumer<Response> then) {
        ask(request, request, then);
    }

    /** Sends a request in place of another one, if the caller may send that. */
    void ask(Request equivalent, Request sent, Consumer<Response> then) {
        send(equivalent, sent, (response, _) -> then.accept(response));
    }

    /** Runs an action once this node has applied all that is committed now. */
    void whenCurrent(Runnable action) {
        barrier(BARRIER, false, action);
    }

    /** Runs an action once this node is current, and has started its history. */
    void whenWatchable(Runnable action) {
        whenCurrent(BARRIER, false, action);
    }

    /**
     * Runs an action once this node's store is recent enough for a read, if the caller may send the
     * equivalent request. The action then reads the store itself. A new or migrating cluster must
     * first start its history, or the revision of this read could never be read again.
     */
    void whenCurrent(Request equivalent, boolean stale, Runnable action) {
        barrier(equivalent, stale, () -> {
            if (backend.keepsHistory()) {
                action.run();
            } else if (rpc.isOpen()) {
                Runnable again = () -> whenCurrent(equivalent, stale, action);
                backend.loop().schedule(again, HISTORY_RETRY_MS, TimeUnit.MILLISECONDS);
            }
        });
    }

    private void barrier(Request equivalent, boolean stale, Runnable action) {
        backend.router()
                .barrier(
                        caller,
                        connection,
                        equivalent,
                        stale,
                        rpc::isOpen,
                        ifOk((_, _) -> action.run()));
    }

    /** Works like {@link #ask}, but also passes on the response's body. */
    void inspect(Request request, LocalRequests.Receiver then) {
        send(request, request, then);
    }

    /** Runs an action if the caller may send a request, and otherwise fails the call. */
    void authorize(Request request, Runnable action) {
        backend.router().authorize(caller, request, ifOk((_, _) -> action.run()));
    }

    /** Runs an action if the caller has what a call without keys needs. */
    void require(Permissions.Need need, Runnable action) {
        String path = rpc.method().path();
        String name = path.substring(path.lastIndexOf('/') + 1);
        Runnable answered = rpc.holdMemory();
        backend.authorizer()
                .check(caller, now -> Permissions.denial(now, need, name), (_, denial) -> {
                    if (denial == null) {
                        action.run();
                    } else {
                        fail(EtcdErrors.of(denial));
                    }
                    answered.run();
                });
    }

    boolean mayStillWatch(KeySpan keys) {
        return Permissions.denial(backend.authorizer().refresh(caller), Permissions.watch(keys))
                == null;
    }

    private void send(Request equivalent, Request request, LocalRequests.Receiver then) {
        backend.router().send(caller, connection, equivalent, request, rpc::isOpen, ifOk(then));
    }

    private LocalRequests.Receiver ifOk(LocalRequests.Receiver then) {
        Runnable answered = rpc.holdMemory();
        return (response, body) -> {
            if (response.getCode() == ErrorCode.OK.number()) {
                then.receive(response, body);
            } else {
                Permissions.auditAnswer(caller, response);
                fail(EtcdErrors.of(response));
            }
            answered.run();
        };
    }
}
