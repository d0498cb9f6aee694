package io.raftd.etcd;

import io.raftd.etcd.wire.LeaseGrantRequest;
import io.raftd.etcd.wire.LeaseGrantResponse;
import io.raftd.etcd.wire.LeaseRevokeRequest;
import io.raftd.etcd.wire.LeaseRevokeResponse;
import io.raftd.kv.command.MvccCommand;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;

import java.util.function.Consumer;

/** Grants and revokes leases for etcd's Lease service. */
final class LeaseService {
    private static final long MIN_TTL_SECONDS = 2;

    private LeaseService() {}

    static void grant(EtcdCall call, LeaseGrantRequest request) {
        create(call, request, call::reply);
    }

    static void create(
            EtcdCall call, LeaseGrantRequest request, Consumer<LeaseGrantResponse> then) {
        long ttl = Math.max(MIN_TTL_SECONDS, request.getTTL());
        if (ttl > seconds(MvccCommand.MAX_TTL_MS)) {
            call.fail(EtcdErrors.TTL_TOO_LARGE);
            return;
        }
        LeaseOp.Grant.Builder grant =
                LeaseOp.Grant.newBuilder().setId(request.getID()).setTtlMs(ttl * 1000);
        ask(
                call,
                LeaseOp.newBuilder().setGrant(grant),
                response -> then.accept(LeaseGrantResponse.newBuilder()
                        .setHeader(call.header(response.getWritten().getRevision()))
                        .setID(response.getWritten().getValue())
                        .setTTL(ttl)
                        .build()));
    }

    static void revoke(EtcdCall call, LeaseRevokeRequest request) {
        ask(
                call,
                LeaseOp.newBuilder().setRevoke(LeaseOp.Revoke.newBuilder().setId(request.getID())),
                response -> call.reply(LeaseRevokeResponse.newBuilder()
                        .setHeader(call.header(response.getWritten().getRevision()))
                        .build()));
    }

    static void read(EtcdCall call, LeaseOp.Read.Builder read, Consumer<LeaseList> then) {
        ask(
                call,
                LeaseOp.newBuilder().setRead(read),
                response -> then.accept(response.getLeases()));
    }

    /**
     * Sends a lease operation, and adds the key prefix to which the caller's certificate is
     * restricted. A follower may forward the request to the leader, which cannot see that
     * certificate. Only a certificate that states its rights has one.
     */
    static void ask(EtcdCall call, LeaseOp.Builder op, Consumer<Response> then) {
        call.ask(
                Request.newBuilder()
                        .setLease(op.setPrefix(call.caller().prefix()))
                        .build(),
                then);
    }

    /**
     * Converts a granted time to live to seconds. The result is at least 1, because 0 means that a
     * lease has ended.
     */
    static long seconds(long ttlMs) {
        return Math.max(1, ttlMs / 1000);
    }
}
