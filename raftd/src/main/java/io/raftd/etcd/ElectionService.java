package io.raftd.etcd;

import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.LeaderKey;
import io.raftd.etcd.wire.LeaderRequest;
import io.raftd.etcd.wire.LeaderResponse;
import io.raftd.etcd.wire.ProclaimRequest;
import io.raftd.etcd.wire.ProclaimResponse;
import io.raftd.etcd.wire.ResignRequest;
import io.raftd.etcd.wire.ResignResponse;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.UnlockRequest;
import io.raftd.etcd.wire.UnlockResponse;

/**
 * Serves the methods of etcd's Lock and Election services that answer without waiting for a lock:
 * Unlock, Proclaim, Resign and Leader.
 */
final class ElectionService {
    private static final RpcStatus MISSING_KEY = unknown("\"leader\" field must be provided");

    private ElectionService() {}

    /**
     * Returns a copy of the call that reports errors as etcd does in these services. An error from
     * the store keeps its text, but its code becomes UNKNOWN. Unlike etcd, raftd keeps the code
     * UNAVAILABLE, because that code tells the client to retry.
     */
    static EtcdCall likeEtcd(EtcdCall call) {
        return call.catching(error ->
                call.fail(error.code() == RpcCode.UNAVAILABLE ? error : unknown(error.message())));
    }

    static void unlock(EtcdCall call, UnlockRequest request) {
        KvService.execute(
                likeEtcd(call),
                TxnRequest.newBuilder()
                        .addSuccess(QueueKeys.delete(request.getKey()))
                        .build(),
                done -> call.reply(
                        UnlockResponse.newBuilder().setHeader(done.getHeader()).build()));
    }

    static void proclaim(EtcdCall call, ProclaimRequest request) {
        if (!request.hasLeader()) {
            call.fail(MISSING_KEY);
            return;
        }
        LeaderKey own = request.getLeader();
        KvService.execute(
                likeEtcd(call),
                QueueKeys.ifUnchanged(own, QueueKeys.put(own, request.getValue())),
                done -> {
                    if (done.getSucceeded()) {
                        call.reply(ProclaimResponse.newBuilder()
                                .setHeader(done.getHeader())
                                .build());
                    } else {
                        call.fail(unknown("election: not leader"));
                    }
                });
    }

    static void resign(EtcdCall call, ResignRequest request) {
        if (!request.hasLeader()) {
            call.fail(MISSING_KEY);
            return;
        }
        LeaderKey own = request.getLeader();
        KvService.execute(
                likeEtcd(call),
                QueueKeys.ifUnchanged(own, QueueKeys.delete(own.getKey())),
                done -> call.reply(
                        ResignResponse.newBuilder().setHeader(done.getHeader()).build()));
    }

    static void leader(EtcdCall call, LeaderRequest request) {
        KvService.read(likeEtcd(call), QueueKeys.oldest(request.getName()), found -> {
            if (found.getKvsCount() == 0) {
                call.fail(unknown("election: no leader"));
            } else {
                call.reply(LeaderResponse.newBuilder()
                        .setHeader(found.getHeader())
                        .setKv(found.getKvs(0))
                        .build());
            }
        });
    }

    private static RpcStatus unknown(String text) {
        return new RpcStatus(RpcCode.UNKNOWN, text);
    }
}
