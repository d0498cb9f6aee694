package io.raftd.etcd.rpc;

import io.raftd.capacity.clients.ClientMeter;
import io.raftd.capacity.clients.Pool;
import io.raftd.capacity.work.Scheduler;
import io.raftd.monitoring.Page;
import io.raftd.security.Credentials;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The etcd-compatible API of a node, as the gRPC and JSON transports see it. The API lists its
 * methods, and creates a service for each connection. A node creates its API when the first HTTP
 * client connects.
 */
public interface RpcApi {
    /** The version of etcd that the API reports. Newer clients refuse one that is older. */
    String ETCD_VERSION = "3.6.0";

    /** Returns the size of the largest message that reaches a service. */
    int maxRequestBytes();

    /**
     * Lists the methods. {@code GET /health} is answered by calling {@code Maintenance/Alarm},
     * {@code Maintenance/Status} and {@code Cluster/MemberList}.
     */
    List<RpcMethod> methods();

    /** Returns the error for a gRPC or JSON path that {@link #methods} does not list. */
    default RpcStatus unknownMethod(String path) {
        return new RpcStatus(RpcCode.UNIMPLEMENTED, "unknown method " + path);
    }

    /** Starts to build a page of metrics or a health check. Returns null for any other path. */
    default @Nullable CompletableFuture<Page> page(String path, List<String> parameters) {
        return null;
    }

    /** Returns whether the method's calls wait among the writes, and so share their memory. */
    default boolean isWrite(RpcMethod method) {
        return false;
    }

    /** Returns the scheduler that runs the long work of all calls. */
    Scheduler scheduler();

    /** Creates the service for a new connection, whose requests {@code account} pays for. */
    RpcService connect(Credentials caller, Pool.Account account);

    /** Returns where a connection counts until a call on it names a user. */
    ClientMeter meter(Credentials caller);
}
