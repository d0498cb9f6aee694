package io.raftd.etcd;

import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.HealthCheckRequest;
import io.raftd.etcd.wire.HealthCheckResponse;
import io.raftd.etcd.wire.HealthCheckResponse.ServingStatus;

/**
 * Serves {@code grpc.health.v1.Health}. As in etcd, only the whole server has a status, and it is
 * SERVING as long as the node answers. A liveness probe therefore restarts no node that merely
 * lacks a leader.
 */
final class ProbeService {
    private static final RpcStatus UNKNOWN = new RpcStatus(RpcCode.NOT_FOUND, "unknown service");

    private ProbeService() {}

    static void check(EtcdCall call, HealthCheckRequest request) {
        if (request.getService().isEmpty()) {
            call.reply(status(request));
        } else {
            call.fail(UNKNOWN);
        }
    }

    /** Sends the status, and leaves the stream open until the node stops. */
    static void watch(EtcdCall call, HealthCheckRequest request) {
        call.rpc().send(status(request));
    }

    private static HealthCheckResponse status(HealthCheckRequest request) {
        return HealthCheckResponse.newBuilder()
                .setStatus(
                        request.getService().isEmpty()
                                ? ServingStatus.SERVING
                                : ServingStatus.SERVICE_UNKNOWN)
                .build();
    }
}
