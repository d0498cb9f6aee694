package io.raftd.client;

import com.google.protobuf.ByteString;

import io.raftd.protocol.Endpoint;

import java.util.List;

/**
 * Remembers a cluster's id and members across the clients of one program. A later client can then
 * find the cluster even if none of the configured endpoints is still a member. That client also
 * refuses to use any other cluster. This class is thread-safe.
 */
public final class ClusterMemory {
    private ByteString cluster = ByteString.EMPTY;
    private List<Endpoint> members = List.of();

    /**
     * Creates a table for the required cluster, or for the remembered cluster if none is required.
     */
    synchronized RoutingTable newRoutingTable(List<Endpoint> endpoints, ByteString required) {
        ByteString wanted = required.isEmpty() ? cluster : required;
        RoutingTable routes = new RoutingTable(endpoints, wanted, System.nanoTime());
        if (wanted.equals(cluster)) {
            for (Endpoint member : members) {
                routes.peer(member);
            }
        }
        return routes;
    }

    /** Stores the table's cluster and members, provided that its choice of cluster is final. */
    synchronized void remember(RoutingTable routes) {
        if (routes.isSettled() && !routes.members().isEmpty()) {
            cluster = routes.cluster();
            members = routes.members();
        }
    }
}
