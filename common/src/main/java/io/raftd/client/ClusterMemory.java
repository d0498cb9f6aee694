package io.raftd.client;

import com.google.protobuf.ByteString;

import io.raftd.protocol.Endpoint;

import java.util.List;

/**
 * Remembers a cluster's id and members for later clients in the same process. With the member list,
 * a client can find the cluster even if all configured endpoints have left the cluster. The id
 * keeps the client from using a different cluster. This class is thread-safe.
 */
public final class ClusterMemory {
    private ByteString cluster = ByteString.EMPTY;
    private List<Endpoint> members = List.of();
    private boolean strict;

    /**
     * Returns a memory whose clients refuse their first write if the endpoints lead to two
     * clusters, unless they require one. Other clients take the cluster that has all endpoints as
     * members.
     */
    public static ClusterMemory strict() {
        ClusterMemory memory = new ClusterMemory();
        memory.strict = true;
        return memory;
    }

    /** Returns the members' addresses, or none before a client has finished a request. */
    public synchronized List<Endpoint> members() {
        return members;
    }

    /**
     * Creates a routing table for the cluster with the id {@code required}. An empty id selects the
     * remembered cluster.
     */
    synchronized RoutingTable newRoutingTable(
            List<Endpoint> endpoints, ByteString required, long seed) {
        ByteString wanted = required.isEmpty() ? cluster : required;
        RoutingTable routes = new RoutingTable(endpoints, wanted, seed);
        routes.strict(strict && required.isEmpty());
        if (wanted.equals(cluster)) {
            for (Endpoint member : members) {
                routes.peer(member);
            }
        }
        return routes;
    }

    /** Stores the table's cluster id and members, unless the table may still switch clusters. */
    synchronized void remember(RoutingTable routes) {
        strict &= routes.isStrict();
        if (routes.isSettled() && !routes.members().isEmpty()) {
            cluster = routes.cluster();
            members = routes.hasUnconfirmedMembers() ? members : routes.members();
        }
    }
}
