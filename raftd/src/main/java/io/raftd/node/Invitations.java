package io.raftd.node;

import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.BootstrapMessage.Admitted;
import io.raftd.node.port.BootstrapMessage.Bootstrapped;
import io.raftd.node.port.BootstrapMessage.Greeting;
import io.raftd.node.port.Transport;
import io.raftd.raft.PeerView;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Tells the cluster's id to nodes that have no data yet. A member of the cluster's first
 * configuration also gets the first log entry, which lists it as a voter and thus allows it to
 * vote.
 */
final class Invitations {
    /** The interval between a leader's invitations, in ns. */
    private static final long INTERVAL = 100_000_000;

    private final UUID cluster;
    private final @Nullable Entry genesis;
    private final Raft raft;
    private final String address;
    private final Transport transport;
    private long dueAt;

    /** {@code genesis} is the first log entry, or null if this node no longer has it. */
    Invitations(
            UUID cluster,
            @Nullable Entry genesis,
            Raft raft,
            String address,
            Transport transport,
            long now) {
        this.cluster = cluster;
        this.genesis = genesis;
        this.raft = raft;
        this.address = address;
        this.transport = transport;
        dueAt = now;
    }

    /** If this node leads, invites each member that has never answered it. */
    void sendIfDue(long now) {
        if (raft.roleName() != RoleName.LEADER
                || raft.configurationIndex() > raft.commit()
                || now - dueAt < 0) {
            return;
        }
        dueAt = now + INTERVAL;
        for (PeerView peer : raft.peers()) {
            Member member = peer.answered() ? null : raft.configuration().member(peer.replica());
            if (member != null) {
                transport.send(
                        member.address(),
                        forFounder(member.replica())
                                .orElse(new Admitted(
                                        raft.self(), address, cluster, member.replica())));
            }
        }
    }

    /** Answers the greeting of a node that has no cluster. */
    void answer(Greeting greeting) {
        transport.send(
                greeting.address(),
                forFounder(greeting.from())
                        .orElse(new Greeting(raft.self(), address, cluster, List.of(), List.of())));
    }

    /** Returns the message with the first log entry, if that entry lists the replica. */
    private Optional<BootstrapMessage> forFounder(ReplicaId replica) {
        return genesis != null && Bootstrap.lists(genesis, replica)
                ? Optional.of(new Bootstrapped(raft.self(), address, cluster, genesis))
                : Optional.empty();
    }
}
