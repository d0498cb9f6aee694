package io.raftd.node.port;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.ReplicaId;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A message that helps an empty node (one without any data) to form or join a cluster. */
public sealed interface BootstrapMessage {
    ReplicaId from();

    /** Returns the address at which the sender can be reached. */
    String address();

    /**
     * Announces the sender. A greeting has two uses. Empty nodes greet each other to form a
     * cluster. A node that already belongs to a cluster sends a greeting to say that the receiver
     * is not a member.
     *
     * @param cluster the sender's cluster id, or null if the sender is empty
     * @param bootstrap the sender's {@code --bootstrap} list, as sorted {@code id=address} strings.
     *     Only an empty sender fills in this list.
     * @param heard the sender itself, and the nodes of the bootstrap list that the sender has heard
     *     from. Only an empty sender fills in this list.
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
     * Says that the replica named by {@code admitted} is a member of a committed configuration. The
     * leader replicates the log to that replica from now on.
     */
    record Admitted(ReplicaId from, String address, UUID cluster, ReplicaId admitted)
            implements BootstrapMessage {}
}
