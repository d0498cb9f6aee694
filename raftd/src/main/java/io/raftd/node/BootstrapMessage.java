package io.raftd.node;

import io.raftd.raft.Entry;
import io.raftd.raft.ReplicaId;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A message that helps an empty node (one without any data) to form or join a cluster. */
public sealed interface BootstrapMessage {
    ReplicaId from();

    /** Returns the address at which the sender can be reached. */
    String address();

    /**
     * Announces the sender. Empty nodes greet each other to form a cluster. A member of a cluster
     * sends a greeting to say that the receiver is not part of that cluster.
     *
     * @param cluster the sender's cluster id, or null if the sender is empty
     * @param bootstrap an empty sender's bootstrap list, as sorted {@code id=address} strings
     * @param heard the listed replicas that an empty sender has heard from, including itself
     */
    record Greeting(
            ReplicaId from,
            String address,
            @Nullable UUID cluster,
            List<String> bootstrap,
            List<ReplicaId> heard)
            implements BootstrapMessage {}

    /** Gives the cluster id and the first log entry to one of the cluster's initial members. */
    record Bootstrapped(ReplicaId from, String address, UUID cluster, Entry genesis)
            implements BootstrapMessage {}

    /**
     * Says that a committed configuration has made {@code admitted} a member. The leader replicates
     * the log to that member from now on.
     */
    record Admitted(ReplicaId from, String address, UUID cluster, ReplicaId admitted)
            implements BootstrapMessage {}
}
